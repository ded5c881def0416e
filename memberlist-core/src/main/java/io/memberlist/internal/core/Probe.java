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
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * One probe, a state machine: ping, then helpers and a stream, then the verdict. Steps are those of
 * the specification.
 */
final class Probe implements AckHandlers.AckHandler {

  private static final int STUCK_FACTOR = 2;

  /**
   * How many more pings go unanswered before a refused connection counts, since packets may be lost
   * and firewalls refuse as well.
   */
  private static final int PINGS_AFTER_REFUSAL = 6;

  /**
   * If there is a hint that the process is gone, the wait for an ack is that many times shorter.
   */
  private static final int HURRIED_TIMES = 10;

  private final Prober prober;
  private final ProtocolContext context;
  private final NodeInfo target;
  final int incarnation;
  private final boolean alive;
  final long start;
  private final long deadline;
  private final Ping ping;
  private final LongConsumer onEnd;
  private TimerQueue.@Nullable Timer nextStep;
  private int delta;
  private boolean direct = true;
  private boolean expired;
  private boolean over;
  private final List<String> helpers = new ArrayList<>();
  private long askedAt;
  private int expectedNacks;
  private int nacks;
  private long streamId;
  private boolean streamRunning;
  private boolean streamAnswered;
  private int pingsAfterRefusal;
  private boolean evident;

  /**
   * A probe that has not begun.
   *
   * @param onEnd is told the time at which it ends, unless it is dropped
   */
  Probe(Prober prober, MemberRecord record, LongConsumer onEnd, long now) {
    this.prober = prober;
    this.onEnd = onEnd;
    this.context = prober.context;
    target = record.info();
    incarnation = record.incarnation();
    alive = record.state() == NodeState.ALIVE;
    start = now;
    long interval = prober.intervalNanos;
    long scaled = context.options.awareness() ? context.health.scale(interval) : interval;
    if (scaled > interval) {
      context.output.count(Metric.DEGRADED_PROBE, 1);
    }
    deadline = now + scaled;
    ping = context.ping(context.acks.next(), target.name());
  }

  /** Pings the member and waits for the ack. */
  void begin() {
    context.acks.await(ping.seqNo(), deadline, this);
    var result = sendPing();
    if (result == SendResult.SENT) {
      delta = -1;
      nextStep = prober.task.schedule(start + prober.timeoutNanos, this::onDirectTimeout);
      return;
    }
    log(Level.ERROR, "Could not ping " + target.name() + " at " + target.address());
    if (result == SendResult.REMOTE_FAILURE) {
      pingIndirectly(start);
    } else {
      end(Outcome.NOT_SENT, start);
    }
  }

  boolean isOf(NodeInfo member) {
    return target.name().equals(member.name());
  }

  /** Waits for the ack only as long as a living member on a near machine needs. */
  void hurry(long now) {
    if (direct && nextStep != null) {
      cancelNextStep();
      long wait = prober.timeoutNanos / HURRIED_TIMES;
      nextStep = prober.task.schedule(now + wait, this::onDirectTimeout);
    }
  }

  private SendResult sendPing() {
    prober.task.onSend();
    if (alive || !context.options.buddy()) {
      return prober.broadcasts.send(target.address(), target.name(), ping);
    }
    var accusation = new Suspect(incarnation, target.name(), context.localName);
    boolean crc = target.readsCrc();
    return prober.broadcasts.bare(target.address(), target.name(), crc, ping, accusation);
  }

  /** A direct ack, a late one, or a relayed one. */
  @Override
  public void acked(byte @Nullable [] payload, long receivedNanos, long now) {
    var outcome = direct ? Outcome.ANSWERED : Outcome.ANSWERED_LATE;
    var member = current();
    if (direct) {
      long rtt = Math.max(1, receivedNanos - start);
      if (member != null) {
        observe(member, new ProbeStats(rtt, receivedNanos, 0, false));
        tell(member, rtt, payload);
      }
      context.output.sample(Metric.PROBE_RTT, rtt);
    } else if (member != null) {
      observe(member, member.probeStats().withLateAck());
    }
    if (pingsAfterRefusal > 0) {
      prober.crashes.answersThoughRefused(target.name());
    }
    end(outcome, now);
  }

  private void tell(MemberRecord member, long rtt, byte @Nullable [] payload) {
    if (context.output.wantsPings()) {
      var node = member.toNode(context.hooks::instant);
      context.output.event(new MemberEvent.PingComplete(node, Duration.ofNanos(rtt), payload));
    }
  }

  /** Changes what is known of the member, and the gauge with it. */
  private void observe(MemberRecord member, ProbeStats observed) {
    int before = context.table.numStreamOnly();
    context.table.setProbeStats(member, observed);
    if (context.table.numStreamOnly() != before) {
      context.output.gauge(Metric.MEMBERS_STREAM_ONLY, context.table.numStreamOnly());
    }
  }

  @Override
  public void nacked() {
    nacks = Math.min(nacks + 1, context.config.indirectChecks() + 1);
  }

  /** No ack within {@code ProbeTimeout}. */
  private void onDirectTimeout(long now) {
    if (over || !direct) {
      return;
    }
    log(Level.DEBUG, "No ack from " + target.name() + " within the probe timeout");
    pingIndirectly(now);
  }

  /** The whole interval is over. */
  @Override
  public void expired(long now) {
    expired = true;
    prober.task.runStep(this::conclude, now);
  }

  private void conclude(long now) {
    if (direct && !over) {
      pingIndirectly(now);
    } else {
      judge(now);
    }
  }

  /** Has other members ping it, and pings it over a stream. */
  private void pingIndirectly(long now) {
    direct = false;
    askedAt = now;
    context.output.ackMissed();
    cancelNextStep();
    for (var helper : context.table.random(context.config.indirectChecks(), this::canHelp)) {
      sendPingReq(helper.info());
    }
    if (context.mayPingByStream(target)) {
      long latest = Math.max(deadline - now, prober.timeoutNanos) + now;
      streamRunning = true;
      streamId = context.acks.beginStream(this::onStreamEnded);
      context.output.startStreamPing(streamId, target.address(), target.name(), ping, latest);
    }
    if (expired) {
      judge(now);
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

  /** The stream ping was answered, or was not. */
  private void onStreamEnded(StreamResult result, long now) {
    streamRunning = false;
    streamAnswered = result == StreamResult.SUCCESS;
    if (expired) {
      judge(now);
    } else if (result == StreamResult.REFUSED
        && prober.crashes.provesCrash(target.name())
        && deadline - now > prober.timeoutNanos / 2) {
      pingAfterRefusal(now);
    }
  }

  /** All of these pings take half a {@code ProbeTimeout}. */
  private void pingAfterRefusal(long now) {
    if (over) {
      return;
    }
    if (pingsAfterRefusal == PINGS_AFTER_REFUSAL) {
      evident = true;
      suspect(now);
      return;
    }
    pingsAfterRefusal++;
    prober.task.onSend();
    prober.broadcasts.bare(target.address(), target.name(), false, ping);
    long pause = prober.timeoutNanos / 2 / PINGS_AFTER_REFUSAL;
    nextStep = prober.task.schedule(now + pause, this::pingAfterRefusal);
  }

  /** All time is used up. */
  private void judge(long now) {
    if (over || streamRunning) {
      return;
    }
    if (streamAnswered) {
      var member = current();
      if (member != null) {
        observe(member, member.probeStats().withoutAck(true));
      }
      log(Level.WARN, "Reached " + target.name() + " over TCP but not over UDP; is UDP blocked?");
      end(Outcome.REACHED_BY_STREAM, now);
    } else {
      suspect(now);
    }
  }

  /** Nothing came back: the member is suspected. */
  private void suspect(long now) {
    delta = healthPenalty();
    tell(Outcome.UNANSWERED, now);
    var member = current();
    if (member != null) {
      observe(member, member.probeStats().withoutAck(false));
      context.output.log(
          new LogEvent(Level.INFO, "probe", "Suspecting " + target.name() + ": no ack")
              .with(
                  Map.of(
                      "node",
                      target.name(),
                      "address",
                      target.address().toString(),
                      "state",
                      "suspect",
                      "reason",
                      "no ack")));
      prober.membership.suspect(new Suspect(incarnation, target.name(), context.localName), now);
      if (evident) {
        prober.crashes.crashed(target.name(), incarnation, "connection refused, no ack", now);
      } else {
        prober.freezes.unanswered(this, member, now);
      }
    }
    end(now);
  }

  private void tell(Outcome outcome, long now) {
    if (context.output.observed()) {
      var took = Duration.ofNanos(now - start);
      var waited = direct ? took : Duration.ofNanos(askedAt - start);
      boolean stream = streamId != 0;
      context.output.probed(
          new ProbeTrace(target.name(), outcome, took, waited, helpers, nacks, stream));
    }
  }

  /**
   * How much of the failure is held against this node. Nothing if the target's machine refused a
   * connection: that answer came through the network.
   */
  private int healthPenalty() {
    if (evident) {
      return 0;
    }
    return expectedNacks > 0 ? Math.max(0, expectedNacks - nacks) : 1;
  }

  /** Whether at least that many helpers were asked, and all of them sent a nack. */
  boolean witnessedBy(int witnesses) {
    return expectedNacks >= witnesses && nacks >= expectedNacks;
  }

  /** The record probed, unless another node has taken its name. */
  private @Nullable MemberRecord current() {
    var member = context.table.find(target.name());
    return member != null && member.info().address().equals(target.address()) ? member : null;
  }

  private void end(Outcome outcome, long now) {
    tell(outcome, now);
    end(now);
  }

  private void end(long now) {
    drop();
    if (context.options.awareness()) {
      context.health.apply(delta);
    }
    context.output.sample(Metric.PROBE_NODE, now - start);
    onEnd.accept(now);
  }

  /** Whether it should have ended long ago, and only an error can have kept it from that. */
  boolean overdue(long now) {
    long latest = deadline + prober.timeoutNanos;
    return now - latest > STUCK_FACTOR * (deadline - start);
  }

  /** Ends without a verdict. */
  void drop() {
    over = true;
    cancelNextStep();
    context.acks.cancel(ping.seqNo());
    if (streamRunning) {
      context.acks.abandonStream(streamId);
    }
  }

  private void cancelNextStep() {
    if (nextStep != null) {
      context.timers.cancel(nextStep);
      nextStep = null;
    }
  }

  private void log(Level level, String text) {
    context.output.log(new LogEvent(level, "probe", text));
  }
}
