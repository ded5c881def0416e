package io.memberlist.internal.wire;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.msgpack.core.MessageFormat;
import org.msgpack.core.MessageInsufficientBufferException;
import org.msgpack.core.MessagePack.UnpackerConfig;
import org.msgpack.core.MessagePackException;
import org.msgpack.core.MessageSizeException;
import org.msgpack.core.MessageUnpacker;
import org.msgpack.core.buffer.ArrayBufferInput;
import org.msgpack.value.ValueType;

/**
 * Reads msgpack from an array or a stream, accepting what Go's memberlist accepts and a little
 * more, such as a map in place of a name. Not thread-safe.
 *
 * <p>The class wraps msgpack-core's unpacker with the guards that untrusted input needs: nesting is
 * limited, and an announced length never sizes an allocation before the bytes have arrived.
 *
 * <p>The unpacker reads ahead. Bytes that follow an object on a stream must therefore be read with
 * {@link #readRaw}, not from the stream itself.
 */
public final class MsgpackReader {

  /** The maximum depth of nested containers, counting the outermost. */
  private static final int MAX_NESTING = 1023;

  private static final String UNIVERSAL_BUFFER = "msgpack.universal-buffer";
  private static final int INITIAL_CHUNK = 64 * 1024;
  private static final long UNKNOWN_SIZE = Long.MAX_VALUE;

  private static final UnpackerConfig UNPACKER;

  // The use of sun.misc.Unsafe by msgpack-core makes the JVM print a warning of four lines. The
  // library reads this property once, when its buffer class is loaded.
  static {
    if (System.getProperty(UNIVERSAL_BUFFER) == null) {
      System.setProperty(UNIVERSAL_BUFFER, "true");
    }
    UNPACKER = new UnpackerConfig();
  }

  private final MessageUnpacker in;
  private final FieldValues values = new FieldValues();
  private final ArrayBufferInput array = new ArrayBufferInput(new byte[0]);
  private long size = UNKNOWN_SIZE;

  /** Creates a reusable reader for arrays. Call {@link #reset} before each one. */
  public MsgpackReader() {
    in = UNPACKER.newUnpacker(array);
  }

  public MsgpackReader(InputStream stream) {
    in = UNPACKER.newUnpacker(stream);
  }

  /** Points the reader at a range of an array, and discards any previous input. */
  public MsgpackReader reset(byte[] bytes, int offset, int length) {
    array.reset(bytes, offset, length);
    try {
      in.reset(array);
    } catch (IOException e) {
      throw new IllegalStateException("an array cannot fail", e);
    }
    size = length;
    return this;
  }

  /** Returns the number of bytes consumed so far. */
  public long position() {
    return in.getTotalReadBytes();
  }

  /**
   * Reads one body, which may be a map, an array in the schema's field order, or nil.
   *
   * @return the field values, valid until the next call
   * @throws MalformedMessageException if the body is invalid
   * @throws IOException if the stream fails
   */
  public FieldValues read(BodySchema body) throws IOException {
    values.clear();
    try {
      switch (peekFormat().getValueType()) {
        case NIL -> in.unpackNil();
        case MAP -> {
          int entries = in.unpackMapHeader();
          for (int i = 0; i < entries; i++) {
            readField(body, body.find(i, readKey()));
          }
        }
        case ARRAY -> {
          int elements = in.unpackArrayHeader();
          for (int i = 0; i < elements; i++) {
            readField(body, body.fieldAt(i));
          }
        }
        default -> throw malformed("a record is neither map nor array nor nil");
      }
      return values;
    } catch (MessagePackException e) {
      throw translate(e);
    }
  }

  private void readField(BodySchema body, int field) throws IOException {
    var kind = body.kind(field);
    if (kind == null) {
      skip(MAX_NESTING - 1);
    } else if (kind == BodySchema.Kind.TEXT || kind == BodySchema.Kind.BYTES) {
      values.set(field, readBytes());
    } else {
      values.set(field, readNumber(kind));
    }
  }

  private byte[] readKey() throws IOException {
    byte[] key = peekFormat().getValueType() == ValueType.MAP ? null : readBytes();
    if (key == null || key.length == 0) {
      throw malformed("a key is empty or not a string");
    }
    return key;
  }

  /**
   * Reads a map of strings. Nil is an empty map, and the last value of a repeated key wins.
   *
   * @throws MalformedMessageException if the value is no such map, or a string is not UTF-8
   */
  SortedMap<String, String> readStringMap() throws IOException {
    var map = new TreeMap<String, String>();
    try {
      var type = peekFormat().getValueType();
      if (type != ValueType.MAP && type != ValueType.NIL) {
        throw malformed("expected a map");
      }
      int entries = type == ValueType.NIL ? 0 : in.unpackMapHeader();
      for (int i = 0; i < entries; i++) {
        map.put(readString(), readString());
      }
      return map;
    } catch (MessagePackException e) {
      throw translate(e);
    }
  }

  private String readString() throws IOException {
    byte[] bytes = readBytes();
    return bytes == null ? "" : Utf8.decode(bytes);
  }

  /**
   * Reads bytes that are not msgpack, such as user state.
   *
   * @throws MalformedMessageException if the input ends early
   */
  public byte[] readRaw(long count) throws IOException {
    try {
      return readPayload(count);
    } catch (MessagePackException e) {
      throw translate(e);
    }
  }

  /**
   * Skips one value of any type.
   *
   * @throws MalformedMessageException if the value is not valid msgpack
   */
  public void skip() throws IOException {
    try {
      skip(MAX_NESTING);
    } catch (MessagePackException e) {
      throw translate(e);
    }
  }

  /**
   * Skips iteratively, so that the sender does not control the depth of the stack.
   *
   * @param maxDepth the number of nested containers that the value may have
   */
  private void skip(int maxDepth) throws IOException {
    long[] remaining = {1, 0, 0, 0}; // Counts the unread values at each nesting level.
    int depth = 0;
    while (depth >= 0) {
      if (remaining[depth]-- == 0) {
        depth--;
        continue;
      }
      long values = -1;
      switch (peekFormat().getValueType()) {
        case ARRAY -> values = in.unpackArrayHeader();
        case MAP -> values = 2L * in.unpackMapHeader();
        case STRING, BINARY -> readPayload(in.unpackRawStringHeader());
        case EXTENSION -> readPayload(in.unpackExtensionTypeHeader().getLength());
        default -> in.skipValue();
      }
      if (values >= 0 && ++depth > maxDepth) {
        throw malformed("containers are nested too deeply");
      }
      if (values >= 0) {
        remaining = depth < remaining.length ? remaining : Arrays.copyOf(remaining, 2 * depth);
        remaining[depth] = values;
      }
    }
  }

  private long readNumber(BodySchema.Kind kind) throws IOException {
    MessageFormat format = peekFormat();
    if (format == MessageFormat.NIL) {
      in.unpackNil();
      return 0;
    }
    if (kind == BodySchema.Kind.BOOL) {
      return readBoolean(format);
    }
    if (format.getValueType() != ValueType.INTEGER) {
      throw malformed("expected an integer");
    }
    // A value from 2^63 up wraps to a negative one, as in Go's memberlist.
    long value =
        format == MessageFormat.UINT64 ? in.unpackBigInteger().longValue() : in.unpackLong();
    if (kind != BodySchema.Kind.INT && (value < 0 || value > kind.max)) {
      throw malformed("a number is out of range");
    }
    return value;
  }

  private long readBoolean(MessageFormat format) throws IOException {
    if (format == MessageFormat.BOOLEAN) {
      return in.unpackBoolean() ? 1 : 0;
    }
    long value = format == MessageFormat.POSFIXINT ? in.unpackLong() : -1;
    if (value != 0 && value != 1) {
      throw malformed("a flag is neither true nor false");
    }
    return value;
  }

  /** Reads a string or byte field. Go also accepts a container of integers for it. */
  private byte @Nullable [] readBytes() throws IOException {
    switch (peekFormat().getValueType()) {
      case NIL -> {
        in.unpackNil();
        return null;
      }
      case STRING, BINARY -> {
        return readPayload(in.unpackRawStringHeader());
      }
      case ARRAY -> {
        return bytesFromIntegers(in.unpackArrayHeader());
      }
      case MAP -> {
        return bytesFromIntegers(2L * in.unpackMapHeader());
      }
      default -> throw malformed("expected a string or bytes");
    }
  }

  private byte[] bytesFromIntegers(long count) throws IOException {
    require(count);
    var bytes = new ByteArrayOutputStream();
    for (long i = 0; i < count; i++) {
      bytes.write((int) readNumber(BodySchema.Kind.U8));
    }
    return bytes.toByteArray();
  }

  /**
   * Reads an announced number of bytes. On a stream the buffer at most doubles what has arrived.
   */
  private byte[] readPayload(long count) throws IOException {
    require(count);
    int first = size == UNKNOWN_SIZE ? INITIAL_CHUNK : Integer.MAX_VALUE;
    byte[] bytes = new byte[(int) Math.min(count, first)];
    in.readPayload(bytes, 0, bytes.length);
    while (bytes.length < count) {
      int filled = bytes.length;
      bytes = Arrays.copyOf(bytes, (int) Math.min(count, 2L * filled));
      in.readPayload(bytes, filled, bytes.length - filled);
    }
    return bytes;
  }

  private MessageFormat peekFormat() throws IOException {
    require(1);
    MessageFormat format = in.getNextFormat();
    if (format == MessageFormat.NEVER_USED) {
      throw malformed("c1 is not valid msgpack");
    }
    return format;
  }

  /**
   * Rejects a length that exceeds the array early, which avoids the unpacker's costly exception.
   */
  private void require(long count) {
    if (count > size - position()) {
      throw truncated();
    }
  }

  private MalformedMessageException truncated() {
    return CodecRefusal.END_OF_STREAM.at(position(), "the msgpack object ends early");
  }

  private MalformedMessageException malformed(String text) {
    return CodecRefusal.BODY_MALFORMED.at(position(), text);
  }

  /** Converts the unpacker's exception. A length above 2^31 counts as truncated input. */
  private MalformedMessageException translate(MessagePackException e) {
    return e instanceof MessageInsufficientBufferException || e instanceof MessageSizeException
        ? truncated()
        : malformed("invalid msgpack: " + e.getMessage());
  }
}
