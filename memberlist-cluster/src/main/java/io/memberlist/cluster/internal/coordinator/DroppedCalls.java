package io.memberlist.cluster.internal.coordinator;

import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * Warns when work that only the coordinator may do was requested but ran on no instance. Such a
 * request (a call) is logged once per name and per period without a coordinator. A failure takes
 * time to detect, so this includes calls that this instance recently ignored because it relied on a
 * coordinator that turns out to have failed. Thread-safe.
 */
final class DroppedCalls {

  /** How long an instance may have been down before the failure detector suspects it. */
  private static final long UNNOTICED_NANOS = Duration.ofSeconds(5).toNanos();

  private static final int MOST_NAMES = 1000;

  private final Skips skips;

  /**
   * When this instance last ignored a request to run some work because another instance was
   * responsible for it, by the name of the work. The oldest entry is first.
   */
  private final Map<String, Long> leftToOthers = new LinkedHashMap<>();

  private final Set<String> warned = new HashSet<>();

  private boolean warnedOfIdle;

  DroppedCalls(Skips skips) {
    this.skips = skips;
  }

  synchronized void leftToAnother(String call, long now) {
    leftToOthers.remove(call);
    leftToOthers.put(call, now);
    if (leftToOthers.size() > MOST_NAMES) {
      leftToOthers.remove(leftToOthers.keySet().iterator().next());
    }
  }

  /**
   * Warns, once, that coordinator-only work ({@code call}) runs on no instance. This instance
   * leaves it to the coordinator, but the application there has no coordinator-only code (it is
   * idle), so it never runs that work.
   */
  synchronized void leftToIdle(String call) {
    if (!warnedOfIdle) {
      warnedOfIdle = true;
      Election.LOG.warn(
          "A call of {} runs nowhere: it is left to the coordinator, which has no guarded work at"
              + " all. Only scheduled jobs move to the instances that have them. Give instances that"
              + " differ in other guarded work different application names",
          call);
    }
  }

  /**
   * Reports as dropped the requests to run work that this instance ignored because it relied on the
   * elected instance, which has failed and may already have been down at the time.
   *
   * @param aliveAt when that instance was last seen alive and not suspected
   */
  synchronized void holderFailed(long aliveAt) {
    leftToOthers.forEach(
        (call, at) -> {
          if (aliveAt - at < UNNOTICED_NANOS) {
            dropped(call);
          }
        });
    leftToOthers.clear();
  }

  synchronized void dropped(String call) {
    skips.droppedCall(call, warned.size() < MOST_NAMES && warned.add(call));
  }

  synchronized void vacancyEnded() {
    warned.clear();
  }
}
