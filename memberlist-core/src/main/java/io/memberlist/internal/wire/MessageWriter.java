package io.memberlist.internal.wire;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Encodes messages, each starting with its type byte. Not thread-safe, as it reuses its buffer. */
public final class MessageWriter {

  private static final Map<Class<? extends Message>, Integer> TYPE_BYTES =
      Map.of(
          Ping.class, MessageType.PING,
          IndirectPing.class, MessageType.INDIRECT_PING,
          Ack.class, MessageType.ACK,
          Nack.class, MessageType.NACK,
          Suspect.class, MessageType.SUSPECT,
          Alive.class, MessageType.ALIVE,
          Dead.class, MessageType.DEAD);

  private final MsgpackWriter out = new MsgpackWriter();
  private final FieldValues values = new FieldValues();

  /** Encodes a packet message. Pings and acks have the same encoding on a stream. */
  public byte[] encode(Message message) {
    if (message instanceof User user) {
      return out.clear().type(MessageType.USER).raw(user.payload()).toByteArray();
    }
    int type = requireNonNull(TYPE_BYTES.get(message.getClass()));
    message.fill(values.clear());
    requireNonNull(BodySchema.of(type)).write(values, out.clear().type(type));
    return out.toByteArray();
  }

  /**
   * Encodes a push/pull message.
   *
   * @param userState the delegate's state; null and empty both mean none
   */
  public byte[] encodePushPull(
      boolean join, List<PushNodeState> nodes, byte @Nullable [] userState) {
    byte[] state = userState == null ? new byte[0] : userState;
    values.clear().set(0, nodes.size()).set(1, state.length).set(2, join ? 1 : 0);
    BodySchema.PUSH_PULL_HEADER.write(values, out.clear().type(MessageType.PUSH_PULL));
    for (var node : nodes) {
      PushNodeState.SCHEMA.write(node.fill(values.clear()), out);
    }
    return out.raw(state).toByteArray();
  }

  /** Encodes a user message for a stream, where a header with its length precedes it. */
  public byte[] encodeStreamUser(byte[] payload) {
    values.clear().set(0, payload.length);
    BodySchema.USER_HEADER.write(values, out.clear().type(MessageType.USER));
    return out.raw(payload).toByteArray();
  }

  public byte[] encodeError(String text) {
    BodySchema.ERROR.write(values.clear().set(0, text), out.clear().type(MessageType.ERROR));
    return out.toByteArray();
  }
}
