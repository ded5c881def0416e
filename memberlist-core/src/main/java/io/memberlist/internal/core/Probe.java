package io.memberlist.internal.core;

import io.memberlist.NodeState;
import io.memberlist.ProbeTrace;
import io.memberlist.ProbeTrace.Outcome;
import io.memberlist.internal.core.Output.SendResult;
import io.memberlist.internal.core.Output.StreamResult;
import io.memberlist.internal.log.LogEvent;
import io.memberlist.internal.log.LogEvent.Level;
import io.memberlist.internal.table.MemberRecord;
import io.memberlist.internal.table.MemberRecord.ProbeStats;
import io.memberlist.internal.table.NodeInfo;
import io.memberlist.internal.timing.TimerQueue;
import io.memberlist.internal.wire.IndirectPing;
import io.memberlist.internal.wire.Ping;
import io.memberlist.internal.wire.Suspect;
import io.memberlist.metrics.Metric;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One probe of one member (§10.7 of {@code docs/dev/protocol.md}): a direct ping, then indirect
 * pings and a stream ping, and a suspicion if nothing is answered within the probe interval.
 */
final class Probe implements AckHandlers.AckHandler {

  /** Receives a probe that has ended. It is not called for one that is cancelled. */
  @FunctionalInterface
  interface Listener {
    void ended(Probe probe, long now);
  }

  private enum Phase {
    /** The direct ping awaits its ack. */
    DIRECT,
    /** The helpers were asked, and the stream ping was started. */
    INDIRECT,
    /** The interval is over, and only the stream ping can still succeed. */
    EXPIRED,
    ENDED
  }

  private enum StreamPing {
    NOT_STARTED,
    RUNNING,
    ANSWERED,
    FAILED
  }

  private static final int STUCK_FACTOR = 2;

  /** Packets get lost now and then, but rarely those of this many probes in a row. */
  private static final int STREAM_ONLY_PROBES_TO_WARN = 3;

  /** An ack that is later than this counts as blocked. */
  private static final long LATEST_ACK_NANOS = Duration.ofSeconds(5).toNanos();

  private final Prober prober;
  private final ProtocolContext context;
  private final NodeInfo target;
  final int incarnation;
  private final boolean targetWasAlive;
  final long start;
  private final Ping ping;
  private final Listener listener;
  private final List<String> helpers = new ArrayList<>();
  private Phase phase = Phase.DIRECT;
  private StreamPing streamPing = StreamPing.NOT_STARTED;
  private @Nullable Outcome outcome;
  private TimerQueue.@Nullable Timer directTimeout;
  private long deadline;
  private int healthDelta;
  private long indirectStart;
  private int expectedNacks;
  private int nacks;
  private long streamId;

  Probe(Prober prober, MemberRecord record, Listener listener, long now) {
    this.prober = prober;
    this.listener = listener;
    this.context = prober.context;
    target = record.info();
    incarnation = record.incarnation();
    targetWasAlive = record.state() == NodeState.ALIVE;
    start = now;
    long interval = prober.intervalNanos;
    long scaled = context.options.awareness() ? context.health.scale(interval) : interval;
    if (scaled > interval) {
      context.output.count(Metric.DEGRADED_PROBE, 1);
    }
    deadline = now + scaled;
    ping = context.ping(context.acks.nextSeqNo(), target.name());
  }

  /** Pings the member and waits for the ack. */
  void begin() {
    context.acks.await(ping.seqNo(), deadline, this);
    var result = sendPing();
    if (result == SendResult.SENT) {
      healthDelta = -1;
      directTimeout = prober.task.schedule(start + prober.timeoutNanos, this::onDirectTimeout);
      return;
    }
    log(Level.ERROR, "Could not ping " + target.name() + " at " + target.address());
    if (result == SendResult.REMOTE_FAILURE) {
      pingIndirectly(start);
    } else {
      end(Outcome.NOT_SENT, start);
    }
  }

  /** A suspect is told of its suspicion along with the ping, so that it can refute (Lifeguard). */
  private SendResult sendPing() {
    prober.task.onSend();
    if (targetWasAlive || !context.options.buddy()) {
      return prober.broadcasts.send(target.address(), target.name(), ping);
    }
    var accusation = new Suspect(incarnation, target.name(), context.localName);
    boolean crc = target.readsCrc();
    return prober.broadcasts.sendWithoutPiggyback(
        target.address(), target.name(), crc, ping, accusation);
  }

  /**
   * Takes a direct ack, a late one or a relayed one. Only the first kind gives a round-trip time.
   */
  @Override
  public void acked(byte @Nullable [] payload, long receivedNanos, long now) {
    var member = member();
    if (phase != Phase.DIRECT) {
      if (member != null) {
        updateStats(member, member.probeStats().withLateAck());
      }
      end(Outcome.ANSWERED_LATE, now);
      return;
    }
    long rtt = Math.max(1, receivedNanos - start);
    if (member != null) {
      updateStats(member, new ProbeStats(rtt, receivedNanos, 0, false));
      notifyPingComplete(member, rtt, payload);
    }
    context.output.sample(Metric.PROBE_RTT, rtt);
    end(Outcome.ANSWERED, now);
  }

  private void notifyPingComplete(MemberRecord member, long rtt, byte @Nullable [] payload) {
    if (context.output.hasPingDelegate()) {
      var node = member.toNode(context.hooks::instant);
      context.output.event(new MemberEvent.PingComplete(node, Duration.ofNanos(rtt), payload));
    }
  }

  private void updateStats(MemberRecord member, ProbeStats stats) {
    int before = context.table.numStreamOnly();
    context.table.setProbeStats(member, stats);
    if (context.table.numStreamOnly() != before) {
      context.output.gauge(Metric.MEMBERS_STREAM_ONLY, context.table.numStreamOnly());
    }
  }

  @Override
  public void nacked() {
    nacks = Math.min(nacks + 1, context.config.indirectChecks() + 1);
  }

  private void onDirectTimeout(long now) {
    if (phase != Phase.DIRECT) {
      return;
    }
    long longer = start + prober.timeoutNanos + context.patience() - now;
    if (longer > 0) {
      deadline += longer;
      context.acks.await(ping.seqNo(), deadline, this);
      directTimeout = prober.task.schedule(now + longer, this::onDirectTimeout);
    } else {
      log(Level.DEBUG, "No ack from " + target.name() + " within the probe timeout");
      pingIndirectly(now);
    }
  }

  @Override
  public void expired(long now) {
    prober.task.runStep(this::onIntervalEnded, now);
  }

  private void onIntervalEnded(long now) {
    if (phase == Phase.DIRECT) { // the probe timeout is no shorter than the interval
      pingIndirectly(now);
    }
    if (phase == Phase.INDIRECT) {
      phase = Phase.EXPIRED;
      concludeIfDue(now);
    }
  }

  /** Asks other members to ping the target, and pings it over a stream. */
  private void pingIndirectly(long now) {
    phase = Phase.INDIRECT;
    indirectStart = now;
    context.output.ackMissed();
    cancelDirectTimeout();
    for (var helper : context.table.random(context.config.indirectChecks(), this::canHelp)) {
      sendPingReq(helper.info());
    }
    if (context.mayPingByStream(target)) {
      long latest = Math.max(deadline - now, prober.timeoutNanos) + now;
      streamPing = StreamPing.RUNNING;
      streamId = context.acks.registerStream(this::onStreamEnded);
      context.output.startStreamPing(streamId, target.address(), target.name(), ping, latest);
    }
  }

  private boolean canHelp(MemberRecord member) {
    return member.state() == NodeState.ALIVE
        && !context.isLocal(member)
        && !member.name().equals(target.name());
  }

  private void sendPingReq(NodeInfo helper) {
    boolean nack = helper.sendsNacks();
    if (nack) {
      expectedNacks++;
    }
    helpers.add(helper.name());
    prober.task.onSend();
    var request =
        new IndirectPing(
            ping.seqNo(),
            target.address(),
            target.name(),
            nack,
            context.localAddress,
            context.localName);
    if (prober.broadcasts.send(helper.address(), helper.name(), request) != SendResult.SENT) {
      log(Level.ERROR, "Could not ask " + helper.name() + " to ping " + target.name());
    }
  }

  /** A refusal counts as any other failure, because firewalls refuse connections too. */
  private void onStreamEnded(StreamResult result, long now) {
    streamPing = result == StreamResult.SUCCESS ? StreamPing.ANSWERED : StreamPing.FAILED;
    concludeIfDue(now);
  }

  private void concludeIfDue(long now) {
    if (phase != Phase.EXPIRED || streamPing == StreamPing.RUNNING) {
      return;
    }
    var member = member();
    boolean answered = streamPing == StreamPing.ANSWERED;
    if (member != null) {
      if (answered) {
        int before = member.probeStats().streamOnly() ? member.streamOnlyProbes : 0;
        member.streamOnlyProbes = before + 1;
      }
      updateStats(member, member.probeStats().withoutAck(answered));
    }
    if (answered) {
      log(Level.DEBUG, "Only the stream ping of " + target.name() + " was answered in time");
      end(Outcome.REACHED_BY_STREAM, now);
      if (member != null) {
        warnIfAckNeverComes(member, now);
      }
      return;
    }
    // a missing nack suggests that the fault lies with this node (Lifeguard)
    healthDelta = expectedNacks > 0 ? Math.max(0, expectedNacks - nacks) : 1;
    record(Outcome.UNANSWERED, now);
    if (member != null && member.isMember()) { // it may have failed or left during the probe
      suspect(now);
    }
    finish(now);
  }

  /**
   * A member that is short of CPU may also answer the stream first. Its ack then comes late,
   * whereas a blocked one never comes.
   */
  private void warnIfAckNeverComes(MemberRecord member, long now) {
    context.acks.await(
        ping.seqNo(),
        now + LATEST_ACK_NANOS,
        new AckHandlers.AckHandler() {
          @Override
          public void acked(byte @Nullable [] payload, long receivedNanos, long then) {
            member.streamOnlyProbes = 0;
          }

          @Override
          public void expired(long then) {
            if (member.probeStats().streamOnly()
                && member.streamOnlyProbes >= STREAM_ONLY_PROBES_TO_WARN) {
              warnOfBlockedUdp();
            }
          }
        });
  }

  private void warnOfBlockedUdp() {
    var text = "Reached " + target.name() + " over TCP but not over UDP; is UDP blocked?";
    if (target.address().isIpv6() || context.localAddress.isIpv6()) {
      text +=
          " If the port is open only for IPv4 or only for IPv6, set advertiseNetwork"
              + " (memberlist.advertise-network) to a network of that kind on all members";
    }
    log(Level.WARN, text);
  }

  private void suspect(long now) {
    var address = target.address().toString();
    var facts =
        Map.of("node", target.name(), "address", address, "state", "suspect", "reason", "no ack");
    context.output.log(
        new LogEvent(Level.INFO, "probe", "Suspecting " + target.name() + ": no ack").with(facts));
    prober.membership.suspect(new Suspect(incarnation, target.name(), context.localName), now);
  }

  private void record(Outcome result, long now) {
    outcome = result;
    if (context.output.tracesProbes()) {
      var took = Duration.ofNanos(now - start);
      var waited = phase == Phase.DIRECT ? took : Duration.ofNanos(indirectStart - start);
      boolean stream = streamPing != StreamPing.NOT_STARTED;
      context.output.probed(
          new ProbeTrace(target.name(), result, took, waited, helpers, nacks, stream));
    }
  }

  boolean wasAnswered() {
    return outcome != Outcome.UNANSWERED && outcome != Outcome.NOT_SENT;
  }

  /** Whether the probe got no answer, and a nack from every one of at least so many helpers. */
  boolean failedWithNacks(int minHelpers) {
    return outcome == Outcome.UNANSWERED && expectedNacks >= minHelpers && nacks >= expectedNacks;
  }

  /** Returns the target's record, or null if another node has taken its name. */
  @Nullable MemberRecord member() {
    var member = context.table.find(target.name());
    return member != null && member.info().address().equals(target.address()) ? member : null;
  }

  private void end(Outcome result, long now) {
    if (result != Outcome.NOT_SENT) {
      prober.silence.heard(now);
    }
    record(result, now);
    finish(now);
  }

  private void finish(long now) {
    cancel();
    if (context.options.awareness()) {
      context.health.apply(healthDelta);
    }
    context.output.sample(Metric.PROBE_NODE, now - start);
    listener.ended(this, now);
  }

  /** Whether the probe should have ended long ago, which only an error can have prevented. */
  boolean isStuck(long now) {
    long latest = deadline + prober.timeoutNanos;
    return now - latest > STUCK_FACTOR * (deadline - start);
  }

  /** Ends the probe without a suspicion or a change of the health score. */
  void cancel() {
    phase = Phase.ENDED;
    cancelDirectTimeout();
    context.acks.cancel(ping.seqNo());
    if (streamPing == StreamPing.RUNNING) {
      context.acks.abandonStream(streamId);
    }
  }

  private void cancelDirectTimeout() {
    if (directTimeout != null) {
      context.timers.cancel(directTimeout);
      directTimeout = null;
    }
  }

  private void log(Level level, String text) {
    context.output.log(new LogEvent(level, "probe", text));
  }
}
