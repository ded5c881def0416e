package io.memberlist.internal.core;

import io.memberlist.internal.core.Output.SendResult;
import io.memberlist.internal.log.LogEvent;
import io.memberlist.internal.log.LogEvent.Level;
import io.memberlist.internal.timing.TimerQueue;
import io.memberlist.internal.wire.Ack;
import io.memberlist.internal.wire.IndirectPing;
import io.memberlist.internal.wire.Message;
import io.memberlist.internal.wire.Nack;
import io.memberlist.internal.wire.NodeAddress;
import io.memberlist.internal.wire.Ping;
import io.memberlist.metrics.Metric;
import org.jspecify.annotations.Nullable;

/** Answers pings, and sends pings on behalf of other members and of the application. */
final class Relay {

  private static final int MAX_INDIRECT_PINGS = 4096;

  private final ProtocolContext context;
  private final Broadcasts broadcasts;
  private final long timeoutNanos;
  private int indirectPingsInFlight;

  Relay(ProtocolContext context, Broadcasts broadcasts) {
    this.context = context;
    this.broadcasts = broadcasts;
    this.timeoutNanos = context.config.probeTimeout().toNanos();
  }

  /** Answers a ping that is for this node. */
  void answer(Ping ping, NodeAddress from) {
    if (!ping.node().isEmpty() && !context.isLocal(ping.node())) {
      log(Level.WARN, "Ignored ping from " + from + " for another node: " + ping.node());
      return;
    }
    var to = replyAddress(ping.source(), from);
    if (!to.usable()) {
      log(
          Level.ERROR,
          "Ignored ping from " + from + ": its source address has " + to.ip().length + " bytes");
      return;
    }
    reply(to, ping.sourceNode(), new Ack(ping.seqNo(), context.hooks.ackPayload()));
  }

  /** Sends one ping for the application, without helpers, a stream or a suspicion. */
  void ping(String name, NodeAddress to, Protocol.PingCallback callback, long now) {
    int seqNo = context.acks.nextSeqNo();
    context.acks.await(
        seqNo,
        now + timeoutNanos,
        new AckHandlers.AckHandler() {
          @Override
          public void acked(byte @Nullable [] payload, long receivedNanos, long then) {
            callback.answered(Math.max(1, receivedNanos - now));
          }

          @Override
          public void expired(long then) {
            callback.failed(SendResult.SENT);
          }
        });
    var result = broadcasts.send(to, name, context.ping(seqNo, name));
    if (result != SendResult.SENT) {
      context.acks.cancel(seqNo);
      callback.failed(result);
    }
  }

  /** Pings a member for another one, and passes the ack on, or a nack if none comes in time. */
  void indirectPing(IndirectPing request, NodeAddress from, long now) {
    var target = context.withPort(request.target());
    var requester = replyAddress(request.source(), from);
    if (!target.usable() || !requester.usable()) {
      log(
          Level.ERROR,
          "Ignored indirect ping from " + from + ": an address has neither 4 nor 16 bytes");
      return;
    }
    if (indirectPingsInFlight >= MAX_INDIRECT_PINGS) {
      context.output.count(Metric.PACKETS_DROPPED_BUSY, 1);
      log(
          Level.WARN,
          "Ignored indirect ping from " + from + ": " + MAX_INDIRECT_PINGS + " are being served");
      return;
    }
    new RelayedPing(request, requester).begin(target, now);
  }

  private static NodeAddress replyAddress(@Nullable NodeAddress announced, NodeAddress from) {
    return announced != null && announced.ip().length > 0 && announced.port() > 0
        ? announced
        : from;
  }

  private void reply(NodeAddress to, String name, Message message) {
    if (broadcasts.send(to, name, message) != SendResult.SENT) {
      log(Level.ERROR, "Could not answer " + to);
    }
  }

  private void log(Level level, String text) {
    context.output.log(new LogEvent(level, "probe", text));
  }

  /** An indirect ping that this node has sent for another member. */
  private final class RelayedPing implements AckHandlers.AckHandler {
    private final IndirectPing request;
    private final NodeAddress requester;
    private TimerQueue.@Nullable Timer nack;

    RelayedPing(IndirectPing request, NodeAddress requester) {
      this.request = request;
      this.requester = requester;
    }

    void begin(NodeAddress target, long now) {
      indirectPingsInFlight++;
      int seqNo = context.acks.nextSeqNo();
      context.acks.await(seqNo, now + timeoutNanos, this);
      if (request.nack()) {
        nack =
            context.timers.schedule(
                now + timeoutNanos / 5 * 4, // in time for the requester
                late -> reply(requester, request.sourceNode(), new Nack(request.seqNo())));
      }
      var ping = context.ping(seqNo, request.node());
      var result =
          broadcasts.needsNameCheck(context.table.find(request.node()))
              ? broadcasts.sendWithoutPiggyback(target, request.node(), false, ping)
              : broadcasts.send(target, request.node(), ping);
      if (result != SendResult.SENT) {
        log(Level.ERROR, "Could not ping " + target + " for " + requester);
      }
    }

    @Override
    public void acked(byte @Nullable [] payload, long receivedNanos, long now) {
      end();
      reply(requester, request.sourceNode(), new Ack(request.seqNo(), null));
    }

    @Override
    public void expired(long now) {
      end();
    }

    private void end() {
      indirectPingsInFlight--;
      if (nack != null) {
        context.timers.cancel(nack);
      }
    }
  }
}
