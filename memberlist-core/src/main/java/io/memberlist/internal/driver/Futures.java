package io.memberlist.internal.driver;

import io.memberlist.OperationInterruptedException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Blocking waits for futures, with the exceptions that the API documents. */
final class Futures {

  private Futures() {}

  /**
   * Waits for the answer; what it failed with is thrown. An interrupted thread does not get it,
   * even if it is there.
   */
  static <T> T await(CompletableFuture<T> future, String operation) {
    if (Thread.currentThread().isInterrupted()) {
      throw interrupted(operation);
    }
    try {
      return future.get();
    } catch (InterruptedException e) {
      throw interrupted(operation);
    } catch (ExecutionException e) {
      throw unchecked(e);
    }
  }

  /** As {@link #await(CompletableFuture, String)}, for a limited time. */
  static <T> T await(Future<T> future, long timeoutNanos, String operation) throws TimeoutException {
    try {
      return future.get(timeoutNanos, TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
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
