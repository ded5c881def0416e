package io.memberlist.internal.codec;

import io.memberlist.internal.wire.Ack;
import io.memberlist.internal.wire.BodySchema;
import io.memberlist.internal.wire.MalformedMessageException;
import io.memberlist.internal.wire.MalformedMessageException.Reason;
import io.memberlist.internal.wire.MsgpackReader;
import io.memberlist.internal.wire.Ping;
import io.memberlist.internal.wire.PushNodeState;
import io.memberlist.internal.wire.Refusal;
import io.memberlist.internal.wire.RemoteState;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * A stream message whose type is known and whose body is still to be read; the one read method of
 * its type is called once.
 */
public final class InboundFrame {

  /** Most node records of a push/pull. */
  public static final int MAX_NODES = 1024 * 1024;

  /** Longest user state and user message in bytes. */
  static final int MAX_USER_BYTES = 20 * 1024 * 1024;

  private static final int MAX_ERROR_BYTES = 1024;
  private static final int UNKNOWN_LENGTH = -1;

  private final int type;
  private final MsgpackReader in;
  private final long plainLength;

  private InboundFrame(int type, MsgpackReader in, long plainLength) {
    this.type = type;
    this.in = in;
    this.plainLength = plainLength;
  }

  /** What was inside a frame or wrapper: not empty, the type byte first. */
  public static InboundFrame of(Buf message) {
    return new InboundFrame(message.u8(0), message.skip(1).reader(), message.length());
  }

  /** A body that is read from the socket as it is; nobody else may read from there afterwards. */
  public static InboundFrame of(int type, MsgpackReader body) {
    return new InboundFrame(type, body, UNKNOWN_LENGTH);
  }

  /**
   * Type byte of the innermost message: 0 ping, 2 ack, 6 pushPull, 8 user, 13 err, or anything
   * else.
   */
  public int type() {
    return type;
  }

  /** Number of plaintext bytes if the message was framed or compressed, else -1. */
  public long plainLength() {
    return plainLength;
  }

  /** Body of type 6. A record whose name is not UTF-8 is left out, the others count. */
  public RemoteState readPushPull() throws IOException {
    return read(Refusal.PUSH_PULL_MALFORMED, this::parsePushPull);
  }

  private RemoteState parsePushPull() throws IOException {
    var header = in.read(BodySchema.PUSH_PULL_HEADER);
    long count = header.number(0);
    long stateLength = header.number(1);
    boolean join = header.flag(2);
    checkLimit("node count", Refusal.NODE_COUNT_REFUSED, count, MAX_NODES);
    var nodes = new ArrayList<PushNodeState>();
    for (long i = 0; i < count; i++) {
      var values = in.read(PushNodeState.SCHEMA);
      try {
        nodes.add(new PushNodeState(values));
      } catch (MalformedMessageException nameIsNotUtf8) {
        // the others count
      }
    }
    checkLimit("user state length", Refusal.USER_STATE_LENGTH_REFUSED, stateLength, MAX_USER_BYTES);
    byte[] state = in.readRaw(stateLength);
    return new RemoteState(join, List.copyOf(nodes), state.length == 0 ? null : state);
  }

  /** Payload of type 8, empty if the length is 0. */
  public byte[] readUser() throws IOException {
    return read(
        Refusal.USER_MESSAGE_MALFORMED,
        () -> {
          long length = in.read(BodySchema.USER_HEADER).number(0);
          checkLimit(
              "user message length", Refusal.USER_MESSAGE_LENGTH_REFUSED, length, MAX_USER_BYTES);
          return in.readRaw(length);
        });
  }

  /** Body of type 0. */
  public Ping readPing() throws IOException {
    return read(Refusal.BODY_MALFORMED, () -> new Ping(in.read(Ping.SCHEMA)));
  }

  /** Body of type 2. */
  public Ack readAck() throws IOException {
    return read(Refusal.BODY_MALFORMED, () -> new Ack(in.read(Ack.SCHEMA)));
  }

  /**
   * Text of type 13 as it may be shown: at most 1024 bytes of it, bytes that are not UTF-8
   * replaced, control characters escaped.
   */
  public String readError() throws IOException {
    byte[] bytes = read(Refusal.BODY_MALFORMED, () -> in.read(BodySchema.ERROR).bytesOrEmpty(0));
    int length = Math.min(bytes.length, MAX_ERROR_BYTES);
    var shown = new StringBuilder(length);
    for (char c : new String(bytes, 0, length, StandardCharsets.UTF_8).toCharArray()) {
      shown.append(Character.isISOControl(c) ? String.format("\\u%04x", (int) c) : c);
    }
    return shown.toString();
  }

  private interface BodyReader<T> {
    T read() throws IOException;
  }

  /** Limits are refused as such, whatever else is wrong as a message of that type. */
  private <T> T read(Refusal malformed, BodyReader<T> body) throws IOException {
    try {
      return body.read();
    } catch (MalformedMessageException e) {
      var exact = e.reason() == Reason.OVERSIZE ? e.refusal() : malformed;
      throw exact.with("message of type " + type + ": " + e.getMessage());
    }
  }

  private static void checkLimit(String what, Refusal refusal, long value, long limit) {
    if (value < 0 || value > limit) {
      throw refusal.with(what + " " + value + " is outside the limit of 0 to " + limit);
    }
  }
}
