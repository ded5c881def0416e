package io.memberlist.internal.wire;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Encodes messages, type byte first. Not thread-safe: reuses its buffer. */
public final class MessageWriter {

  /** Types of the messages that are a single record. */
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

  /** A packet message with its type byte in front. Ping and ack look the same on a stream. */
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
   * A push/pull message.
   *
   * @param userState null and empty are the same: none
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

  /** A user message as streams carry it: with its length in front. */
  public byte[] encodeStreamUser(byte[] payload) {
    values.clear().set(0, payload.length);
    BodySchema.USER_HEADER.write(values, out.clear().type(MessageType.USER));
    return out.raw(payload).toByteArray();
  }

  /** An err message. */
  public byte[] encodeError(String text) {
    BodySchema.ERROR.write(values.clear().set(0, text), out.clear().type(MessageType.ERROR));
    return out.toByteArray();
  }
}
