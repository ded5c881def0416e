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
  static <T> T await(CompletableFuture<T> future, String what) {
    if (Thread.currentThread().isInterrupted()) {
      throw interrupted(what);
    }
    try {
      return future.get();
    } catch (InterruptedException e) {
      throw interrupted(what);
    } catch (ExecutionException e) {
      throw unchecked(e);
    }
  }

  /** As {@link #await(CompletableFuture, String)}, for a limited time. */
  static <T> T await(Future<T> future, long limitNanos, String what) throws TimeoutException {
    try {
      return future.get(limitNanos, TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      throw interrupted(what);
    } catch (ExecutionException e) {
      throw unchecked(e);
    }
  }

  private static OperationInterruptedException interrupted(String what) {
    Thread.currentThread().interrupt();
    return new OperationInterruptedException(what + " was interrupted");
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
