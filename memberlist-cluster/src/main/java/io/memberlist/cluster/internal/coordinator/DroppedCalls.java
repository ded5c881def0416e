package io.memberlist.cluster.internal.coordinator;

import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * Warns when the application asked to run coordinator-only work (a call), but there was no
 * coordinator to run it. That includes calls that were left to a coordinator shortly before its
 * failure was detected. Each call name is logged once per period without a coordinator.
 * Thread-safe.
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
   * Warns, once, that the work named {@code call} runs nowhere: only the coordinator may run it,
   * but the coordinator is a peer whose application contains no coordinator-only code.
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
   * Handles the failure of the elected peer. Work that this instance left to that peer is reported
   * as dropped if the peer may already have been down when the work was requested.
   *
   * @param aliveAt when the peer was last seen alive and not suspected
   */
  synchronized void holderFailed(long aliveAt) {
    leftToOthers.forEach((call, at) -> {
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
