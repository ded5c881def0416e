package io.memberlist.internal.core;

import io.memberlist.internal.core.Output.StreamResult;
import io.memberlist.internal.log.LogEvent;
import io.memberlist.internal.log.LogEvent.Level;
import io.memberlist.internal.table.MemberRecord;
import io.memberlist.internal.table.NodeInfo;
import io.memberlist.internal.timing.TimerQueue;
import io.memberlist.internal.wire.NodeAddress;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Drops members that were made up in bulk. Probing removes one a second, so 100,000 would hold 50
 * MB for more than a day. When a burst of new members is implausibly large, a random sample of it
 * is pinged, and a single answer clears the whole burst. Peers are not told of the verdict, so a
 * real member that was caught in the burst returns with the next push/pull.
 */
final class MemberFlood {
  /** Twice the largest cluster that this library is tested with. */
  private static final int IMPLAUSIBLE_BURST = 20_000;

  /** The start of a burst is left to probing: it may be a real cluster that has just formed. */
  private static final int TOLERATED_BURST = 1_000;

  private static final long GAP_BETWEEN_BURSTS = Duration.ofSeconds(5).toNanos();
  private static final int ROUNDS = 3;
  private static final int PINGS_PER_ROUND = 32;

  /** Dropping in batches bounds the memory for events, and pings are answered in between. */
  private static final int BATCH = 5_000;

  private static final long BATCH_INTERVAL = Duration.ofMillis(50).toNanos();

  private final ProtocolContext context;
  private final Membership membership;
  private final Broadcasts broadcasts;
  private final long roundNanos;

  private int burst = 1;
  private int size;
  private int checkAtSize = IMPLAUSIBLE_BURST;
  private long lastArrival;
  private TimerQueue.@Nullable Timer nextStep;

  MemberFlood(ProtocolContext context, Membership membership, Broadcasts broadcasts) {
    this.context = context;
    this.membership = membership;
    this.broadcasts = broadcasts;
    roundNanos = context.config.probeInterval().toNanos();
  }

  /** Counts a member that was unknown until now. */
  void arrived(MemberRecord record, long now) {
    if (nextStep == null && now - lastArrival > GAP_BETWEEN_BURSTS) {
      endBurst();
    }
    lastArrival = now;
    if (++size > TOLERATED_BURST) {
      record.burst = burst;
    }
    if (size >= checkAtSize && nextStep == null && roundNanos > 0) {
      nextStep = context.timers.schedule(now, at -> pingSample(1, at));
    }
  }

  /** Exempts the member at an address from which something came during the check. */
  void onPacketFrom(NodeAddress source) {
    var sender = nextStep == null ? null : context.table.senderAt(source);
    if (sender != null) {
      sender.burst = 0;
    }
  }

  private void endBurst() {
    burst++;
    size = 0;
    checkAtSize = IMPLAUSIBLE_BURST;
    if (nextStep != null) {
      context.timers.cancel(nextStep);
      nextStep = null;
    }
  }

  private boolean unverified(MemberRecord record) {
    return record.burst == burst && record.isMember() && record.probeStats().rttNanos() == 0;
  }

  private void pingSample(int round, long now) {
    long deadline = now + roundNanos;
    nextStep =
        context.timers.schedule(
            deadline, round < ROUNDS ? at -> pingSample(round + 1, at) : this::drop);
    var sample = context.table.random(PINGS_PER_ROUND, this::unverified);
    for (var member : sample) {
      var ping = context.ping(context.acks.nextSeqNo(), member.name());
      context.acks.await(ping.seqNo(), deadline, (payload, received, at) -> endBurst());
      broadcasts.sendWithoutPiggyback(member.info().address(), member.name(), false, ping);
    }
    if (!sample.isEmpty() && context.mayPingByStream(sample.getFirst().info())) {
      pingByStream(sample.getFirst().info(), deadline); // a real cluster may have UDP blocked
    }
  }

  private void pingByStream(NodeInfo member, long deadline) {
    long id =
        context.acks.registerStream((result, at) -> {
          if (result == StreamResult.SUCCESS) {
            endBurst();
          }
        });
    var ping = context.ping(context.acks.nextSeqNo(), member.name());
    context.output.startStreamPing(id, member.address(), member.name(), ping, deadline);
  }

  private void drop(long now) {
    // first, so that the step is repeated if it runs out of memory
    var next = context.timers.schedule(now + BATCH_INTERVAL, this::drop);
    nextStep = next;
    List<MemberRecord> batch =
        context.table.records().stream().filter(this::unverified).limit(BATCH).toList();
    membership.discard(batch, now);
    if (batch.size() < BATCH) {
      context.timers.cancel(next);
      nextStep = null;
      checkAtSize = size + TOLERATED_BURST; // the flood may go on
      var text =
          "Dropped most of "
              + size
              + " members that appeared at once, because none in a sample answered. They may be"
              + " forged; set a secret key (memberlist.secret-key) to keep outsiders out";
      context.output.log(new LogEvent(Level.WARN, "security", text, "member flood"));
    }
  }
}
