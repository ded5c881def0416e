package io.memberlist.cluster.internal.coordinator;

import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * Warns of calls that no instance makes, once for each name and vacancy. A failure takes time to be
 * noticed, so that includes those which were left to the failed instance. Thread-safe.
 */
final class DroppedCalls {

  /** How long an instance can have been gone before it is suspected. */
  private static final long UNNOTICED_NANOS = Duration.ofSeconds(5).toNanos();

  private static final int MOST_NAMES = 1000;

  private final Skips skips;

  /** When each call was last left to another instance, the oldest first. */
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

  /** Warns, once, that the coordinator cannot make the call because it has no guarded work. */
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

  /** Reports the calls that were left to an instance which was last seen at {@code aliveAt}. */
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
