package io.memberlist.internal.driver;

import io.memberlist.OperationInterruptedException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Blocks on futures, and throws the exceptions that the API documents. */
final class Futures {

  private Futures() {}

  /**
   * Returns the future's result or throws its exception. An interrupted thread gets an exception
   * even if the result is already available.
   */
  static <T> T await(CompletableFuture<T> future, String operation) {
    if (Thread.currentThread().isInterrupted()) {
      throw interrupted(operation);
    }
    try {
      return future.get();
    } catch (InterruptedException _) {
      throw interrupted(operation);
    } catch (ExecutionException e) {
      throw unchecked(e);
    }
  }

  /** Returns the future's result or throws its exception, waiting for at most the timeout. */
  static <T> T await(Future<T> future, long timeoutNanos, String operation)
      throws TimeoutException {
    try {
      return future.get(timeoutNanos, TimeUnit.NANOSECONDS);
    } catch (InterruptedException _) {
      throw interrupted(operation);
    } catch (ExecutionException e) {
      throw unchecked(e);
    }
  }

  private static OperationInterruptedException interrupted(String operation) {
    Thread.currentThread().interrupt();
    return new OperationInterruptedException(operation + " was interrupted");
  }

  private static RuntimeException unchecked(ExecutionException e) {
    var cause = e.getCause();
    if (cause instanceof Error error) {
      throw error;
    }
    return cause instanceof RuntimeException unchecked
        ? unchecked
        : new IllegalStateException(cause);
  }
}
