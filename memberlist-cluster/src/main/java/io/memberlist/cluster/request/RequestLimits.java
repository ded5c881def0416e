package io.memberlist.cluster.request;

import java.time.Duration;

/**
 * The bounds of {@link Requests}.
 *
 * @param timeout how long an asker waits unless it says otherwise, up to {@link #MAX_TIMEOUT}
 * @param maxOpen how many requests of this node may wait for answers, and how many of others for
 *     their handlers here
 * @param maxBytes the size of the largest request and of the largest answer
 * @param handlers how many handlers may run at a time, up to 256; one that waits for a request of
 *     its own does not count. Above 1, a type of which none is running gets one more
 */
public record RequestLimits(Duration timeout, int maxOpen, int maxBytes, int handlers) {

  /** Messages wait no longer than this for a member, so waiting longer would not help. */
  public static final Duration MAX_TIMEOUT = Duration.ofSeconds(60);

  /** 5 s, 1,024 open requests, 1 MiB and 16 handlers. */
  public static final RequestLimits DEFAULT =
      new RequestLimits(Duration.ofSeconds(5), 1024, 1024 * 1024, 16);

  /** Checks the bounds. */
  public RequestLimits {
    checkTimeout(timeout);
    checkRange("maxOpen", maxOpen, 1_000_000);
    checkRange("maxBytes", maxBytes, 16 * 1024 * 1024);
    checkRange("handlers", handlers, 256);
  }

  static void checkTimeout(Duration timeout) {
    if (timeout.toSeconds() < 0 || timeout.isZero() || timeout.compareTo(MAX_TIMEOUT) > 0) {
      throw new IllegalArgumentException(
          "the timeout of a request must be above 0 and at most 60 s, not " + timeout);
    }
  }

  private static void checkRange(String name, int value, int max) {
    if (value < 1 || value > max) {
      throw new IllegalArgumentException(name + " must be within 1.." + max + ", not " + value);
    }
  }
}
