package io.memberlist.cluster.internal.coordinator;

import static io.memberlist.UntrustedText.escape;

import io.memberlist.channel.Channel;
import io.memberlist.cluster.internal.coordinator.CoordinatorMessage.Run;
import java.time.InstantSource;
import org.jspecify.annotations.Nullable;

/** The time of day on this instance, and how the clocks of the others compare with it. */
final class Clocks {

  /** Clocks that differ by more have no due times in common. */
  private static final long TOLERANCE_MILLIS = 60_000;

  private final Channel channel;
  private final @Nullable InstantSource schedulerClock;

  /** The time of day minus the node's monotonic time. It changes only when the clock is set. */
  private long offset;

  /** The same by the due times that the application has reported, since those have come. */
  private long reportedOffset;

  Clocks(Channel channel, @Nullable InstantSource schedulerClock) {
    this.channel = channel;
    this.schedulerClock = schedulerClock;
  }

  /** Returns the milliseconds since 1970. May be called from any thread. */
  long millis() {
    return schedulerClock != null ? schedulerClock.millis() : channel.now().toEpochMilli();
  }

  private long monotonicMillis() {
    return channel.nanoTime() / 1_000_000;
  }

  void reset() {
    offset = millis() - monotonicMillis();
    reportedOffset = offset;
  }

  /** Returns whether the clock has been set since the last call, so the others must be told. */
  boolean takeJump() {
    boolean jumped = Math.abs(millis() - monotonicMillis() - offset) > TOLERANCE_MILLIS / 10;
    if (jumped) {
      reset();
    }
    return jumped;
  }

  void reported(long due) {
    reportedOffset = Math.max(reportedOffset, due - monotonicMillis());
  }

  /** Returns whether only a clock that is ahead of this one can have reached the due time. */
  boolean isEarly(long due) {
    return due > Math.max(millis(), monotonicMillis() + reportedOffset) + TOLERANCE_MILLIS;
  }

  /** Notes the clock in a status. A slow message makes it seem behind, but never ahead. */
  void heard(Peer peer, long itsMillis) {
    long lead = itsMillis - millis();
    warnIfAhead(peer, lead);
    // The node's own clock is not the scheduler's, so it is good for a warning only.
    peer.clockLead = schedulerClock == null ? 0 : lead;
  }

  /** Notes an announcement, which is all that tells of the clock of an older version. */
  void announced(Peer peer, Run run) {
    peer.announcesEarly = isEarly(run.due());
    if (peer.announcesEarly) {
      warnIfAhead(peer, run.due() - millis());
    }
  }

  private void warnIfAhead(Peer peer, long lead) {
    if (lead > TOLERANCE_MILLIS && !peer.warnedOfClock) {
      peer.warnedOfClock = true;
      Election.LOG.warn(
          "The clock of {} is {} s ahead of this instance's. When a job moves between the two, the"
              + " runs in that span are repeated or left out. Synchronise the clocks of the hosts",
          escape(peer.name()),
          lead / 1000);
    }
  }

  boolean isBehind(Peer peer) {
    return peer.clockLead < -TOLERANCE_MILLIS;
  }

  boolean differs(Peer peer) {
    return isBehind(peer) || peer.clockLead > TOLERANCE_MILLIS || peer.announcesEarly;
  }
}
