package io.memberlist.spring.internal.ui;

import io.memberlist.Config;
import java.time.Duration;

/**
 * The bounds of the suspicion timeout, recomputed for display.
 *
 * @param confirmations the number of confirmations that shorten the timeout to {@code min}
 * @param min the shortest timeout
 * @param max the timeout without any confirmation
 */
record SuspicionBounds(int confirmations, Duration min, Duration max) {

  static SuspicionBounds of(Config config, int nodes) {
    int k = config.suspicionMult() - 2;
    int confirmations = nodes - 2 < k ? 0 : Math.max(k, 0);
    double scale = Math.max(1, Math.log10(Math.max(1, nodes)));
    long thousandths = (long) (scale * 1000);
    long min = config.suspicionMult() * thousandths * config.probeInterval().toNanos() / 1000;
    long max = confirmations < 1 ? min : config.suspicionMaxTimeoutMult() * min;
    return new SuspicionBounds(confirmations, Duration.ofNanos(min), Duration.ofNanos(max));
  }
}
