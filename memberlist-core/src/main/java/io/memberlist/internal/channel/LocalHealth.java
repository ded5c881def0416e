package io.memberlist.internal.channel;

import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Tracks whether this node is overloaded. A node that is short of CPU reads all acks late. It must
 * not mistake that for packet loss, because retransmissions would cost even more CPU.
 *
 * <p>Unlike the failure detector's health score, this class ignores lost packets, so a network
 * outage does not count as overload. All but {@link #isOverloaded} needs the {@link Sender}'s lock.
 */
final class LocalHealth {

  /**
   * The delay of answers or timers above which the node counts as overloaded. A healthy node stays
   * below it even when it sends a burst to a large cluster.
   */
  private static final long OVERLOADED_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  /**
   * For this long after an overload, even a small delay still counts as overload. Otherwise each
   * dip in the delay would release a burst of packets that refills the queues.
   */
  private static final long RECOVERY_NANOS = TimeUnit.SECONDS.toNanos(30);

  private final Lateness lateness = new Lateness();
  private @Nullable Route lastRoute;
  private long lastAnswerLateBy;
  private long otherRouteLateBy;
  private long lastTimerLateBy;
  private volatile long veryLateAt = Link.NEVER;

  /**
   * Records how late an answer to a ping was, to detect that this node is overloaded. It uses the
   * smaller delay of the last two different peers, so that one slow peer does not look like local
   * overload.
   */
  void answered(Route route, long lateBy, long now) {
    if (route != lastRoute) {
      lastRoute = route;
      otherRouteLateBy = lastAnswerLateBy;
    }
    lastAnswerLateBy = lateBy;
    lateness.add(Math.min(lateBy, otherRouteLateBy), now);
    noteOverload(now);
  }

  /**
   * Records how late a timer fired, which reveals a lack of CPU sooner than late acks do. It uses
   * the smaller of the last two delays, so that a single pause of this process is ignored.
   */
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

  /**
   * Returns whether the estimated delay with which this node handles acks and timers exceeds 20 ms
   * now, and has exceeded 250 ms in the last 30 s.
   */
  boolean isOverloaded(long now) {
    return veryLateAt > now - RECOVERY_NANOS && lateness.get(now) > Route.MIN_TIMEOUT_NANOS;
  }
}
