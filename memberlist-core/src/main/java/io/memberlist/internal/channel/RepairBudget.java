package io.memberlist.internal.channel;

import io.memberlist.internal.log.LogEvent.Level;
import io.memberlist.metrics.Metric;
import java.util.ArrayDeque;

/**
 * Limits the rate of one kind of transmission (such as retransmissions, or attempts through a
 * relay) for all peers together. It allows a number of attempts per time window. When this node
 * processes answers late, the number shrinks and the window grows, so a healthy node makes
 * thousands of attempts a second, and an overloaded node a few. The sender's lock guards it.
 */
final class RepairBudget {

  private static final int MAX_TRIALS = 128;
  private static final int MAX_TRIALS_IF_LATE = 8;

  private final ChannelHost host;
  private final Transmitter.Context context;
  private final Metric postponed;
  private final String repairs;
  private final ArrayDeque<Long> startedAt = new ArrayDeque<>();

  RepairBudget(ChannelHost host, Transmitter.Context context, String repairs, Metric postponed) {
    this.host = host;
    this.context = context;
    this.postponed = postponed;
    this.repairs = repairs;
  }

  /** Returns whether an attempt may start now, and counts it. */
  boolean tryStart(long now) {
    long lateness = context.health().lateness(now);
    boolean late = lateness > Route.MIN_TIMEOUT_NANOS;
    long duration = Route.MIN_TIMEOUT_NANOS + Route.PATIENCE_FACTOR * lateness;
    while (!startedAt.isEmpty() && startedAt.element() <= now - duration) {
      startedAt.remove();
    }
    if (startedAt.size() < (late ? MAX_TRIALS_IF_LATE : MAX_TRIALS)) {
      startedAt.add(now);
      return true;
    }
    host.count(postponed, 1);
    var reason =
        late
            ? "this node gets its answers late; if that goes on, give it more CPU"
            : "many members do not answer";
    var text = "Channels postpone some " + repairs + ", because " + reason;
    context.afterUnlock(() -> host.log().log(Level.INFO, text));
    return false;
  }
}
