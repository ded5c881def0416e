package io.memberlist.internal.node;

import io.memberlist.internal.codec.CodecPool;
import io.memberlist.internal.codec.ForeignProtocol;
import io.memberlist.internal.codec.PacketDecoder;
import io.memberlist.internal.log.LogEvent.Level;
import io.memberlist.internal.log.LogText;
import io.memberlist.internal.log.Logs;
import io.memberlist.internal.net.IpAddress;
import io.memberlist.internal.wire.Ack;
import io.memberlist.internal.wire.Alive;
import io.memberlist.internal.wire.Dead;
import io.memberlist.internal.wire.IndirectPing;
import io.memberlist.internal.wire.MalformedMessageException;
import io.memberlist.internal.wire.MalformedMessageException.Reason;
import io.memberlist.internal.wire.Message;
import io.memberlist.internal.wire.Nack;
import io.memberlist.internal.wire.NodeAddress;
import io.memberlist.internal.wire.Ping;
import io.memberlist.internal.wire.Suspect;
import io.memberlist.internal.wire.User;
import io.memberlist.metrics.Metric;
import java.net.InetSocketAddress;

/**
 * Decodes packets on the thread that received them, and queues each message for the protocol
 * thread. Probe messages come first, because a late ack causes a suspicion. Alive messages come
 * before suspect and dead ones, so that under load a refutation overtakes the accusation.
 */
final class PacketReceiver {

  /** The approximate memory of a queued message, without its variable-length fields. */
  private static final int MESSAGE_OVERHEAD_BYTES = 96;

  private final LocalNode localNode;
  private final NodeRuntime runtime;
  private final Measurements measurements;
  private final Logs logs;
  private final CodecPool<PacketDecoder> decoders;

  PacketReceiver(LocalNode localNode) {
    this.localNode = localNode;
    runtime = localNode.runtime;
    measurements = localNode.measurements;
    logs = runtime.logs();
    decoders =
        new CodecPool<>(() -> new PacketDecoder(localNode::settings, runtime.messageReader()));
  }

  /** Handles a packet. The caller may reuse the buffer as soon as this returns. */
  void receive(byte[] buffer, int offset, int length, NodeAddress source, long receivedNanos) {
    decode(buffer, offset, length, new Dispatcher(buffer, offset, length, source, receivedNanos));
  }

  private void decode(byte[] buffer, int offset, int length, PacketDecoder.Sink sink) {
    var decoder = decoders.borrow();
    try {
      decoder.decode(buffer, offset, length, sink);
    } finally {
      decoders.release(decoder);
    }
  }

  /** Decodes a packet and ignores the result, because the first use of a cipher is slow. */
  void warmUp(byte[] packet) {
    decode(
        packet,
        0,
        packet.length,
        new PacketDecoder.Sink() {
          @Override
          public void message(Message message) {}

          @Override
          public void refused(MalformedMessageException reason) {}

          @Override
          public void truncated(int missingParts) {}
        });
  }

  private static Metric metric(Reason reason) {
    return switch (reason) {
      case LABEL -> Metric.PACKETS_DROPPED_LABEL;
      case DECRYPT -> Metric.PACKETS_DROPPED_DECRYPT;
      case CRC -> Metric.PACKETS_DROPPED_CRC;
      case DECODE -> Metric.PACKETS_DROPPED_DECODE;
      case UNSUPPORTED -> Metric.PACKETS_DROPPED_UNSUPPORTED;
      case OVERSIZE -> Metric.PACKETS_DROPPED_OVERSIZE;
    };
  }

  /** Dispatches the messages of one packet. */
  private final class Dispatcher implements PacketDecoder.Sink {
    private final byte[] bytes;
    private final int offset;
    private final int length;
    private final NodeAddress source;
    private final long receivedNanos;
    private boolean observed;

    private Dispatcher(
        byte[] bytes, int offset, int length, NodeAddress source, long receivedNanos) {
      this.bytes = bytes;
      this.offset = offset;
      this.length = length;
      this.source = source;
      this.receivedNanos = receivedNanos;
    }

    private InetSocketAddress from() {
      return IpAddress.socketAddress(source.ip(), source.port());
    }

    @Override
    public void message(Message message) {
      if (!observed) {
        observed = true;
        if (measurements.hasObserver()) {
          measurements.packetReceived(message, from(), length);
        }
      }
      switch (message) {
        case Alive alive -> {
          int meta = alive.meta() == null ? 0 : alive.meta().length;
          int size = alive.node().length() + alive.address().ip().length + meta;
          submit(alive, TaskPriority.HIGH, size + alive.versions().length, "alive");
        }
        case Suspect suspect -> {
          int size = suspect.node().length() + suspect.from().length();
          submit(suspect, TaskPriority.LOW, size, "suspect");
        }
        case Dead dead ->
            submit(dead, TaskPriority.LOW, dead.node().length() + dead.from().length(), "dead");
        case User user -> deliver(user.payload());
        case Ack ack when ack.isForChannel() ->
            localNode.channels.onAck(ack.seqNo(), ack.frameOrEmpty());
        case Ping ping when ping.frame() != null && isForThisNode(ping) ->
            localNode.channels.onPacket(
                ping.frame(),
                name -> localNode.channelHost.stranger(name, ping),
                frame -> localNode.channelHost.reply(ping, source, frame));
        case Ping _, IndirectPing _, Ack _, Nack _ ->
            submit(message, TaskPriority.BLOCKING, 0, "probe");
      }
    }

    private boolean isForThisNode(Ping ping) {
      return ping.node().equals(localNode.config().name());
    }

    private void submit(Message message, TaskPriority priority, int size, String type) {
      ProtocolTask task =
          (protocol, now) -> protocol.onMessage(message, source, receivedNanos, now);
      if (!runtime.submit(task, priority, MESSAGE_OVERHEAD_BYTES + size)) {
        measurements.count(Metric.PACKETS_DROPPED_QUEUE_FULL);
        warn("Queue full, dropped " + type + " message from " + LogText.of(from()));
      }
    }

    private void deliver(byte[] payload) {
      if (localNode.messages != null && !localNode.messages.offer(payload)) {
        warn("Queue of user messages full, dropped one from " + LogText.of(from()));
      }
    }

    private void warn(String text) {
      logs.transport().log(Level.WARN, text);
    }

    @Override
    public void refused(MalformedMessageException refusal) {
      measurements.count(metric(refusal.reason()));
      var host = LogText.host(from());
      var protocol = ForeignProtocol.of(bytes, offset, length);
      if (protocol != null) {
        logs.foreignTraffic(host, "packet", protocol);
        return;
      }
      var security = refusal.reason() == Reason.LABEL || refusal.reason() == Reason.DECRYPT;
      var level = refusal.reason() == Reason.CRC ? Level.WARN : Level.ERROR;
      (security ? logs.security() : logs.transport())
          .logWithKey(
              host + refusal.getMessage(),
              level,
              "Dropped packet from " + LogText.of(from()) + ": " + refusal.getMessage());
    }

    @Override
    public void truncated(int missingParts) {
      warn("Compound packet from " + LogText.of(from()) + " lacks " + missingParts + " parts");
    }
  }
}
