package io.memberlist.spring.internal.events;

import io.memberlist.channel.Channel;
import io.memberlist.cluster.internal.codec.TooLargeException;
import io.memberlist.spring.cluster.ClusterEventCodec;
import io.memberlist.spring.internal.codec.Payload;
import io.memberlist.spring.internal.codec.PayloadWriter;
import io.memberlist.spring.internal.telemetry.Traces;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/** Serializes the events that this application publishes. */
final class EventWriter {

  private final Supplier<ClusterEventTypes> types;
  private final Supplier<List<ClusterEventCodec>> codecs;
  private final int maxBytes;
  private final Map<Class<?>, Type> known = new ConcurrentHashMap<>();

  /**
   * The base from which event IDs are derived, because a secure random UUID per event is slow. It
   * is generated up front, because generating it may read a file, and some publishing threads must
   * not block.
   */
  private final UUID firstId = UUID.randomUUID();

  private final AtomicLong written = new AtomicLong();

  EventWriter(
      Supplier<ClusterEventTypes> types, Supplier<List<ClusterEventCodec>> codecs, int maxBytes) {
    this.types = types;
    this.codecs = codecs;
    this.maxBytes = maxBytes;
  }

  /** Writes an event, or throws if it is too large or would arrive changed. */
  EventMessage write(Object event, String target, int backlogBytes) {
    var type = typeOf(event.getClass());
    // Check the size now. In a transaction, the channel would check it only after the commit.
    int limit = limit(backlogBytes);
    Payload payload;
    try {
      payload = type.writer.write(event, limit);
    } catch (TooLargeException e) {
      throw tooLarge(type.name, e.bytes(), limit);
    }
    long low = firstId.getLeastSignificantBits() ^ written.getAndIncrement();
    return new EventMessage(
        new UUID(firstId.getMostSignificantBits(), low),
        System.currentTimeMillis(),
        target,
        type.name,
        payload.codec(),
        payload.body(),
        payload.common());
  }

  private Type typeOf(Class<?> event) {
    var type = known.get(event);
    if (type == null) {
      var name = ClusterEventTypes.nameOf(event);
      types.get().published(event);
      type = new Type(name, PayloadWriter.of("cluster event '" + name + "'", event, codecs.get()));
      known.put(event, type);
    }
    return type;
  }

  /** Encodes a message. If its header makes it too large, leaves out the trace, and then throws. */
  byte[] encode(EventMessage message, int backlogBytes) {
    int limit = limit(backlogBytes);
    var bytes = message.encode();
    if (bytes.length > limit) {
      bytes = message.withTrace(Traces.NO_TRACE).encode();
    }
    if (bytes.length > limit) {
      throw tooLarge(message.name(), bytes.length, limit);
    }
    return bytes;
  }

  private int limit(int backlogBytes) {
    return Math.min(maxBytes, channelLimit(backlogBytes));
  }

  private IllegalArgumentException tooLarge(String name, long bytes, int limit) {
    return new IllegalArgumentException(
        "cluster event '%s' takes %s bytes; at most %s are allowed (%s)"
            .formatted(name, bytes, limit, sourceOf(limit)));
  }

  /** Returns the size of the largest message that a channel takes. */
  static int channelLimit(int backlogBytes) {
    return Math.min(Channel.MAX_MESSAGE_BYTES, backlogBytes / 4 * 3);
  }

  private String sourceOf(int limit) {
    if (limit == maxBytes) {
      return "memberlist.cluster-events.max-size";
    }
    return limit == Channel.MAX_MESSAGE_BYTES
        ? "the limit of a channel, whatever memberlist.cluster-events.max-size is"
        : "three quarters of memberlist.channels.backlog-bytes";
  }

  /** The cached name and writer of one event class. */
  private record Type(String name, PayloadWriter writer) {}
}
