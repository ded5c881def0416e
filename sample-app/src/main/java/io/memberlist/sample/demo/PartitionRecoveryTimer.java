package io.memberlist.sample.demo;

import io.memberlist.spring.ui.ClusterViews;
import io.memberlist.spring.ui.ClusterViews.View;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Measures how long groups that were cut off from each other need to find each other again, from
 * healing until nobody who looks calls another one failed.
 */
final class PartitionRecoveryTimer {

  private static final double NANOS = 1e9;

  private boolean pending;
  private long healed;

  /** At the last look, which may be the one before the cut was healed. */
  private boolean apart;

  /** A cut is healed, now. */
  synchronized void begin() {
    pending = true;
    healed = System.nanoTime();
  }

  /** What to say when it is over; null before, and if nobody had noticed the cut. */
  synchronized @Nullable String poll(ClusterViews views) {
    boolean wereApart = apart;
    apart = !together(views);
    if (apart || !pending) {
      return null;
    }
    pending = false;
    double seconds = (System.nanoTime() - healed) / NANOS;
    return wereApart
        ? String.format(Locale.ROOT, "Both sides are together again, %.1f s after healing", seconds)
        : null;
  }

  private static boolean together(ClusterViews views) {
    var observing = views.views().stream().filter(View::observing).toList();
    return observing.stream()
        .allMatch(
            one -> observing.stream().allMatch(other -> Agreement.believes(one, other.name())));
  }
}
