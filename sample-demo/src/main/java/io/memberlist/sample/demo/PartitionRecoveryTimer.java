package io.memberlist.sample.demo;

import io.memberlist.spring.internal.ui.ClusterViews;
import io.memberlist.spring.internal.ui.ClusterViews.View;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Measures the time from healing a partition until all active nodes see each other again. */
final class PartitionRecoveryTimer {

  private static final double NANOS = 1e9;

  private boolean pending;
  private long healed;

  /** True if, at the last poll, some active nodes did not see each other. */
  private boolean apart;

  /** Starts timing when a partition is healed. */
  synchronized void begin() {
    pending = true;
    healed = System.nanoTime();
  }

  /**
   * Returns a timeline message once, when the nodes see each other again after a healed partition.
   * Returns null otherwise, or if no node noticed the partition.
   */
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
