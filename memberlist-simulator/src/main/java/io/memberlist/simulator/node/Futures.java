package io.memberlist.simulator.node;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** What futures that are finished have come to. */
final class Futures {

  private Futures() {}

  /** The answer; what it failed with is thrown. */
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

  /** Why something came to nothing. */
  static String failureMessage(Throwable e) {
    var cause = e instanceof CompletionException ? e.getCause() : e;
    return String.valueOf(cause == null ? null : cause.getMessage());
  }
}
