package io.memberlist.simulator.node;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Unwraps the outcome of completed futures. */
final class Futures {

  private Futures() {}

  /** Returns the result, or throws the unchecked cause of the failure. */
  static <T> T get(CompletableFuture<T> completed) {
    try {
      return completed.join();
    } catch (CompletionException e) {
      var cause = e.getCause();
      if (cause instanceof RuntimeException unchecked) {
        throw unchecked;
      }
      if (cause instanceof Error error) {
        throw error;
      }
      throw e;
    }
  }

  static String failureMessage(Throwable e) {
    var cause = e instanceof CompletionException ? e.getCause() : e;
    return String.valueOf(cause == null ? null : cause.getMessage());
  }
}
