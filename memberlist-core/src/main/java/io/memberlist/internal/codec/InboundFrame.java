package io.memberlist.internal.codec;

import io.memberlist.internal.UntrustedText;
import io.memberlist.internal.wire.Ack;
import io.memberlist.internal.wire.BodySchema;
import io.memberlist.internal.wire.CodecRefusal;
import io.memberlist.internal.wire.MalformedMessageException;
import io.memberlist.internal.wire.MalformedMessageException.Reason;
import io.memberlist.internal.wire.MsgpackReader;
import io.memberlist.internal.wire.Ping;
import io.memberlist.internal.wire.PushNodeState;
import io.memberlist.internal.wire.RemoteState;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A stream message whose type is known and whose body is still unread. The caller invokes the read
 * method for that type once.
 */
public final class InboundFrame {

  /** The maximum number of node records in a push/pull. */
  public static final int MAX_NODES = 1024 * 1024;

  /** The maximum length of user state and of a user message. */
  static final int MAX_USER_BYTES = 20 * 1024 * 1024;

  private static final int MAX_ERROR_BYTES = 1024;
  private static final int UNKNOWN_LENGTH = -1;

  private final int type;
  private final MsgpackReader in;
  private final long plainLength;
  private byte @Nullable [] key;

  private InboundFrame(int type, MsgpackReader in, long plainLength) {
    this.type = type;
    this.in = in;
    this.plainLength = plainLength;
  }

  /** Wraps a decrypted or decompressed message, which must start with its type byte. */
  public static InboundFrame of(Buf message) {
    return new InboundFrame(message.u8(0), message.skip(1).reader(), message.length());
  }

  /**
   * Wraps a body that is read straight from the socket. Only the frame may read from it afterwards.
   */
  public static InboundFrame of(int type, MsgpackReader body) {
    return new InboundFrame(type, body, UNKNOWN_LENGTH);
  }

  /** Returns the type byte of the innermost message, which may be a value that no message has. */
  public int type() {
    return type;
  }

  /** Returns the plaintext length if the message was encrypted or compressed, and otherwise -1. */
  public long plainLength() {
    return plainLength;
  }

  InboundFrame decryptedWith(byte[] key) {
    this.key = key;
    return this;
  }

  /** Returns the key that has decrypted the message, or null if it came as plaintext. */
  public byte @Nullable [] key() {
    return key;
  }

  /** Reads a push/pull, skipping any record whose name is not UTF-8. */
  public RemoteState readPushPull() throws IOException {
    return read(CodecRefusal.PUSH_PULL_MALFORMED, this::parsePushPull);
  }

  private RemoteState parsePushPull() throws IOException {
    var header = in.read(BodySchema.PUSH_PULL_HEADER);
    long count = header.number(0);
    long stateLength = header.number(1);
    boolean join = header.flag(2);
    checkLimit("node count", CodecRefusal.NODE_COUNT_REFUSED, count, MAX_NODES);
    var nodes = new ArrayList<PushNodeState>();
    for (long i = 0; i < count; i++) {
      var values = in.read(PushNodeState.SCHEMA);
      try {
        nodes.add(new PushNodeState(values));
      } catch (MalformedMessageException _) {
        // One bad name must not discard the other records.
      }
    }
    checkLimit(
        "user state length", CodecRefusal.USER_STATE_LENGTH_REFUSED, stateLength, MAX_USER_BYTES);
    byte[] state = in.readRaw(stateLength);
    return new RemoteState(join, List.copyOf(nodes), state.length == 0 ? null : state);
  }

  /** Reads the payload of a user message, which may be empty. */
  public byte[] readUser() throws IOException {
    return read(
        CodecRefusal.USER_MESSAGE_MALFORMED,
        () -> {
          long length = in.read(BodySchema.USER_HEADER).number(0);
          checkLimit(
              "user message length",
              CodecRefusal.USER_MESSAGE_LENGTH_REFUSED,
              length,
              MAX_USER_BYTES);
          return in.readRaw(length);
        });
  }

  public Ping readPing() throws IOException {
    return read(CodecRefusal.BODY_MALFORMED, () -> new Ping(in.read(Ping.SCHEMA)));
  }

  public Ack readAck() throws IOException {
    return read(CodecRefusal.BODY_MALFORMED, () -> new Ack(in.read(Ack.SCHEMA)));
  }

  /**
   * Reads an error message and makes it safe to display: the text is cut to 1024 bytes, invalid
   * UTF-8 is replaced, and control characters are escaped.
   */
  public String readError() throws IOException {
    byte[] bytes =
        read(CodecRefusal.BODY_MALFORMED, () -> in.read(BodySchema.ERROR).bytesOrEmpty(0));
    int length = Math.min(bytes.length, MAX_ERROR_BYTES);
    var shown = new StringBuilder(length);
    // Character by character, because the escaping would shorten the whole text further.
    new String(bytes, 0, length, StandardCharsets.UTF_8)
        .codePoints()
        .forEach(c -> shown.append(UntrustedText.escape(Character.toString(c))));
    return shown.toString();
  }

  private interface BodyReader<T> {
    T read() throws IOException;
  }

  /** Reads a body, and reports any error other than an exceeded limit as {@code malformed}. */
  private <T> T read(CodecRefusal malformed, BodyReader<T> body) throws IOException {
    try {
      return body.read();
    } catch (MalformedMessageException e) {
      var exact = e.reason() == Reason.OVERSIZE ? e.refusal() : malformed;
      throw exact.with("message of type " + type + ": " + e.getMessage());
    }
  }

  private static void checkLimit(String what, CodecRefusal refusal, long value, long limit) {
    if (value < 0 || value > limit) {
      throw refusal.with(what + " " + value + " is outside the limit of 0 to " + limit);
    }
  }
}
