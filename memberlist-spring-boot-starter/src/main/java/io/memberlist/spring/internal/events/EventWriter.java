package io.memberlist.spring.internal.events;

import io.memberlist.channel.Channel;
import io.memberlist.spring.cluster.ClusterEventCodec;
import io.memberlist.spring.cluster.ClusterEventTypes;
import io.memberlist.spring.cluster.JsonClusterEventCodec;
import io.memberlist.spring.cluster.RecordClusterEventCodec;
import io.memberlist.spring.internal.Traces;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.springframework.core.ResolvableType;

/** Serializes the events that this application publishes. */
public final class EventWriter {

  private static final byte[] THE_SAME = {};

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

  public EventWriter(
      Supplier<ClusterEventTypes> types, Supplier<List<ClusterEventCodec>> codecs, int maxBytes) {
    this.types = types;
    this.codecs = codecs;
    this.maxBytes = maxBytes;
  }

  public EventMessage write(Object event, String target) {
    var type = known.get(event.getClass());
    if (type == null) {
      type = new Type(event.getClass());
      known.put(event.getClass(), type);
    }
    long low = firstId.getLeastSignificantBits() ^ written.getAndIncrement();
    return type.write(event, new UUID(firstId.getMostSignificantBits(), low), target);
  }

  /**
   * Encodes a message. If it is too large, leaves out the trace, then also the standard JSON copy
   * ({@code common}), and finally throws.
   */
  public byte[] encode(EventMessage message, int backlogBytes) {
    // Check the size now. In a transaction, the channel would check it only after the commit.
    int limit = Math.min(maxBytes, channelLimit(backlogBytes));
    var bytes = message.encode();
    if (bytes.length > limit) {
      bytes = message.withTrace(Traces.NO_TRACE).encode();
    }
    if (bytes.length > limit) {
      bytes = message.withTrace(Traces.NO_TRACE).withoutCommon().encode();
    }
    if (bytes.length > limit) {
      throw new IllegalArgumentException(
          "cluster event '%s' takes %s bytes; at most %s are allowed (%s)"
              .formatted(message.name(), bytes.length, limit, sourceOf(limit)));
    }
    return bytes;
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

  /** The cached name and codec of one event class. */
  private final class Type {
    private final String name;
    private final ClusterEventCodec codec;
    private final boolean plain;
    private final ReadBackCheck readBack = new ReadBackCheck();

    /**
     * Whether an earlier event showed that the application's mapper writes this type like the
     * standard mapper, so that later events need to be serialized only once.
     */
    private volatile boolean standard;

    Type(Class<?> type) {
      name = ClusterEventTypes.nameOf(type);
      types.get().published(type);
      codec =
          codecs.get().stream()
              .filter(each -> each.supports(type))
              .findFirst()
              .orElseThrow(
                  () ->
                      new IllegalArgumentException(
                          "no ClusterEventCodec can write "
                              + type.getName()
                              + "; add Jackson or a ClusterEventCodec bean"));
      plain = codec instanceof JsonClusterEventCodec && isPlain(type);
    }

    public EventMessage write(Object event, UUID id, String target) {
      long now = System.currentTimeMillis();
      if (!(codec instanceof JsonClusterEventCodec json)) {
        return new EventMessage(id, now, target, name, codec.name(), codec.write(event), null);
      }
      var body = standard ? json.writeCommon(event) : null;
      if (body != null) {
        readBack.check(json, event, body, THE_SAME);
        return new EventMessage(id, now, target, name, json.name(), body, THE_SAME);
      }
      body = json.write(event);
      var common = json.common(event, body);
      readBack.check(json, event, body, common);
      standard = plain && common != null && common.length == 0;
      return new EventMessage(id, now, target, name, json.name(), body, common);
    }
  }

  /**
   * Returns whether all fields are values that need none of the application's Jackson modules. Only
   * then can one event show that the standard mapper suits all events of its type.
   */
  private static boolean isPlain(Class<?> type) {
    var values = new RecordClusterEventCodec();
    for (var owner = type; owner != null; owner = owner.getSuperclass()) {
      for (var field : owner.getDeclaredFields()) {
        if (!Modifier.isStatic(field.getModifiers())
            && !values.supportsValue(ResolvableType.forField(field))) {
          return false;
        }
      }
    }
    return true;
  }
}
