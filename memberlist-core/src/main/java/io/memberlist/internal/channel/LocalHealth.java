package io.memberlist.internal.channel;

import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Whether this node keeps up with its work. One that is short of CPU reads all answers late, and
 * must not take that for broken paths, because the repairs would use up the CPU that it lacks.
 * Unlike Lifeguard's score, this ignores lost packets, so a node that is cut off stays healthy. The
 * sender's lock guards it, except for {@link #isOverloaded}.
 */
final class LocalHealth {

  /** A healthy node's own burst to a large cluster makes it less late than this. */
  private static final long OVERLOADED_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  /** While the queues drain, a burst at each dip of the lateness would fill them again. */
  private static final long RECOVERY_NANOS = TimeUnit.SECONDS.toNanos(30);

  /** Whether the node has left or is shutting down, and so has no time to be patient. */
  boolean stopping;

  private final Lateness lateness = new Lateness();
  private @Nullable Route lastRoute;
  private long lastAnswerLateBy;
  private long otherRouteLateBy;
  private long lastTimerLateBy;
  private volatile long veryLateAt = Link.NEVER;

  /** One slow peer says nothing about this node, so it takes late answers from two in a row. */
  void answered(Route route, long lateBy, long now) {
    if (route != lastRoute) {
      lastRoute = route;
      otherRouteLateBy = lastAnswerLateBy;
    }
    lastAnswerLateBy = lateBy;
    lateness.add(Math.min(lateBy, otherRouteLateBy), now);
    noteOverload(now);
  }

  /** Timers show a lack of CPU before the answers do. A single late one is only a pause. */
  void timerFired(long lateBy, long now) {
    long twiceLateBy = Math.min(lateBy, lastTimerLateBy);
    lastTimerLateBy = lateBy;
    if (twiceLateBy > lateness.get(now)) {
      lateness.set(twiceLateBy, now);
      noteOverload(now);
    }
  }

  private void noteOverload(long now) {
    if (lateness.get(now) > OVERLOADED_NANOS) {
      veryLateAt = now;
    }
  }

  long lateness(long now) {
    return lateness.get(now);
  }

  /** Returns whether the node is late, and has recently been very late. */
  boolean isOverloaded(long now) {
    return veryLateAt > now - RECOVERY_NANOS && lateness.get(now) > Route.MIN_TIMEOUT_NANOS;
  }
}
