package io.memberlist.internal.node;

import io.memberlist.internal.guard.Guard;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.UnaryOperator;

/** Helpers for chaining futures. */
final class Async {

  private Async() {}

  /**
   * Starts an asynchronous operation, and turns an exception that it throws into a failed future.
   */
  static <T> CompletableFuture<T> call(Callable<CompletableFuture<T>> operation) {
    try {
      return operation.call();
    } catch (Throwable e) {
      Guard.tellWatcher(e);
      return CompletableFuture.failedFuture(e);
    }
  }

  /** Maps the failure of a future, and leaves its result alone. */
  static <T> CompletableFuture<T> mapFailure(
      CompletableFuture<T> operation, UnaryOperator<Throwable> mapper) {
    return operation.exceptionallyCompose(
        e -> CompletableFuture.failedFuture(mapper.apply(unwrap(e))));
  }

  /** Returns the exception without the {@link CompletionException} that a future wraps it in. */
  static Throwable unwrap(Throwable e) {
    var cause = e instanceof CompletionException ? e.getCause() : null;
    return cause == null ? e : cause;
  }

  /**
   * Starts an asynchronous operation on a worker, where it may block.
   *
   * @throws java.util.concurrent.RejectedExecutionException if the executor rejects it
   */
  static <T> CompletableFuture<T> runOnWorker(
      Executor executor, Callable<CompletableFuture<T>> operation) {
    var outcome = new CompletableFuture<T>();
    executor.execute(() -> {
      try {
        call(operation)
            .whenComplete((result, e) -> {
              if (e == null) {
                outcome.complete(result);
              } else {
                Guard.fail(outcome, unwrap(e));
              }
            });
      } catch (Throwable e) { // out of memory
        Guard.fail(outcome, e);
      }
    });
    return outcome;
  }

  /** Converts to nanoseconds, returning {@link Long#MAX_VALUE} on overflow. */
  static long saturatedNanos(Duration duration) {
    try {
      return duration.toNanos();
    } catch (ArithmeticException _) {
      return Long.MAX_VALUE;
    }
  }
}
