package io.memberlist.cluster.internal.request;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.memberlist.cluster.request.Answer.Failure.Cause;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** A message on the request channel. Its header is a type byte and the request's ID. */
sealed interface RequestMessage {

  int HEADER_BYTES = 1 + Long.BYTES;

  long id();

  byte[] encode();

  /**
   * A request. After the header come the time-out (4 bytes), the length of the type name (1 byte),
   * the type name and the body.
   */
  record Question(long id, int timeoutMillis, String type, byte[] body) implements RequestMessage {
    @Override
    public byte[] encode() {
      var name = type.getBytes(UTF_8);
      var out = header(1, id, size(type, body) - HEADER_BYTES).putInt(timeoutMillis);
      return out.put((byte) name.length).put(name).put(body).array();
    }

    static int size(String type, byte[] body) {
      return HEADER_BYTES + Integer.BYTES + 1 + type.getBytes(UTF_8).length + body.length;
    }
  }

  /**
   * The tracing headers of a request, sent just before the {@link Question} with the same ID. It is
   * encoded as a {@link Value} with ID 0 whose body starts with the real ID.
   */
  record Trace(long id, byte[] headers) implements RequestMessage {
    static final int MAX_BYTES = 8192;

    @Override
    public byte[] encode() {
      return header(2, 0, Long.BYTES + headers.length).putLong(id).put(headers).array();
    }
  }

  record Value(long id, byte[] body) implements RequestMessage {
    @Override
    public byte[] encode() {
      return header(2, id, body.length).put(body).array();
    }
  }

  /** An error answer. After the header come the ordinal of the cause (1 byte) and the text. */
  record Failure(long id, Cause cause, String text) implements RequestMessage {

    private static final int MAX_TEXT = 1000;

    public Failure {
      text = text.length() > MAX_TEXT ? text.substring(0, MAX_TEXT) : text;
    }

    @Override
    public byte[] encode() {
      var bytes = text.getBytes(UTF_8);
      return header(3, id, 1 + bytes.length).put((byte) cause.ordinal()).put(bytes).array();
    }
  }

  private static ByteBuffer header(int type, long id, int rest) {
    return ByteBuffer.allocate(HEADER_BYTES + rest).put((byte) type).putLong(id);
  }

  /** Returns null if the bytes are not a message. */
  static @Nullable RequestMessage decode(byte[] bytes) {
    var in = ByteBuffer.wrap(bytes);
    try {
      int type = in.get();
      long id = in.getLong();
      return switch (type) {
        case 1 ->
            new Question(id, in.getInt(), text(in, in.get() & 0xff), take(in, in.remaining()));
        case 2 ->
            id == 0
                ? new Trace(in.getLong(), take(in, in.remaining()))
                : new Value(id, take(in, in.remaining()));
        case 3 -> new Failure(id, cause(in.get() & 0xff), text(in, in.remaining()));
        default -> null;
      };
    } catch (BufferUnderflowException _) {
      return null;
    }
  }

  /** Decodes a cause. An unknown cause from a later version is read as a failure of the handler. */
  private static Cause cause(int ordinal) {
    return ordinal < Cause.values().length ? Cause.values()[ordinal] : Cause.HANDLER_FAILED;
  }

  private static String text(ByteBuffer in, int length) {
    return new String(take(in, length), UTF_8);
  }

  private static byte[] take(ByteBuffer in, int length) {
    var bytes = new byte[length];
    in.get(bytes);
    return bytes;
  }
}
