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

  /** Starts the steps, and turns an exception of the first one into a failed future. */
  static <T> CompletableFuture<T> call(Callable<CompletableFuture<T>> operation) {
    try {
      return operation.call();
    } catch (Throwable e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  /** Maps the failure of a future, and leaves its result alone. */
  static <T> CompletableFuture<T> mapFailure(
      CompletableFuture<T> operation, UnaryOperator<Throwable> mapper) {
    return operation.exceptionallyCompose(
        e -> CompletableFuture.failedFuture(mapper.apply(unwrap(e))));
  }

  /** What a step has failed with, without what futures put around it. */
  static Throwable unwrap(Throwable e) {
    var cause = e instanceof CompletionException ? e.getCause() : null;
    return cause == null ? e : cause;
  }

  /**
   * Begins the steps where they may wait.
   *
   * @throws java.util.concurrent.RejectedExecutionException if the executor refuses
   */
  static <T> CompletableFuture<T> runOnWorker(
      Executor executor, Callable<CompletableFuture<T>> operation) {
    var outcome = new CompletableFuture<T>();
    executor.execute(
        () -> {
          try {
            call(operation)
                .whenComplete(
                    (result, e) -> {
                      if (e == null) {
                        outcome.complete(result);
                      } else {
                        Guard.fail(outcome, unwrap(e));
                      }
                    });
          } catch (Throwable e) { // memory is short
            Guard.fail(outcome, e);
          }
        });
    return outcome;
  }

  /** The duration in nanoseconds, however long it is. */
  static long saturatedNanos(Duration duration) {
    try {
      return duration.toNanos();
    } catch (ArithmeticException e) {
      return Long.MAX_VALUE;
    }
  }
}
