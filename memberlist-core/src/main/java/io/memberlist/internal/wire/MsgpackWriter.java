package io.memberlist.internal.wire;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Writes msgpack into a reusable buffer, in the dialect of Go's memberlist: without {@code str8}
 * and {@code bin}, and with signed formats for int fields. Not thread-safe.
 *
 * <p>msgpack-core would choose other formats for some numbers. Only a few formats are needed, and
 * this is the hottest code in the library.
 */
final class MsgpackWriter {

  private static final int NIL = 0xc0;
  private static final int FALSE = 0xc2;
  private static final int TRUE = 0xc3;
  private static final int UINT8 = 0xcc; // The wider unsigned formats follow.
  private static final int INT8 = 0xd0;
  private static final int FIXED_RAW = 0xa0;
  private static final int RAW16 = 0xda;
  private static final int FIXED_MAP = 0x80;
  private static final int MAP16 = 0xde;

  private static final int MAX_FIXED_RAW = 31;
  private static final int MAX_FIXED_MAP = 15;
  private static final int MIN_FIXED_INT = -32;
  private static final int INITIAL_CAPACITY = 256;
  private static final int LARGE_BYTES = 4096;
  private static final int MAX_RETAINED_CAPACITY = 64 * 1024;

  private byte[] buffer = new byte[INITIAL_CAPACITY];
  private int length;

  /**
   * The first large value, such as a channel's batch, and its position. It bypasses the buffer, so
   * that it is copied only once.
   */
  private byte @Nullable [] large;

  private int largeAt;

  /** Empties the buffer, and shrinks it if a large push/pull has grown it. */
  MsgpackWriter clear() {
    length = 0;
    large = null;
    if (buffer.length > MAX_RETAINED_CAPACITY) {
      buffer = new byte[INITIAL_CAPACITY];
    }
    return this;
  }

  /** Appends bytes that are not msgpack. They must not change until {@link #toByteArray}. */
  MsgpackWriter raw(byte[] bytes) {
    if (large == null && bytes.length > LARGE_BYTES) {
      large = bytes;
      largeAt = length;
      return this;
    }
    ensureCapacity(bytes.length);
    System.arraycopy(bytes, 0, buffer, length, bytes.length);
    length += bytes.length;
    return this;
  }

  /** Writes the type byte of a message. */
  MsgpackWriter type(int type) {
    return put(type, 0, 0);
  }

  MsgpackWriter mapHeader(int entries) {
    return header(entries, MAX_FIXED_MAP, FIXED_MAP, MAP16);
  }

  /** Writes the header of a string or byte array, which this dialect does not distinguish. */
  MsgpackWriter bytesHeader(int count) {
    return header(count, MAX_FIXED_RAW, FIXED_RAW, RAW16);
  }

  private MsgpackWriter header(int count, int maxFixed, int fixed, int wide) {
    if (count <= maxFixed) {
      return put(fixed | count, 0, 0);
    }
    return count <= 0xffff ? put(wide, count, Short.BYTES) : put(wide + 1, count, Integer.BYTES);
  }

  /** Writes a string or byte array, or nil for null. */
  MsgpackWriter bytes(byte @Nullable [] bytes) {
    return bytes == null ? put(NIL, 0, 0) : bytesHeader(bytes.length).raw(bytes);
  }

  MsgpackWriter flag(boolean flag) {
    return put(flag ? TRUE : FALSE, 0, 0);
  }

  /** Writes a non-negative number in the shortest unsigned format. */
  MsgpackWriter unsigned(long number) {
    if (number <= Byte.MAX_VALUE) {
      return put((int) number, 0, 0);
    }
    int size = number <= 0xff ? 0 : number <= 0xffff ? 1 : 2;
    return put(UINT8 + size, number, 1 << size);
  }

  /**
   * Writes a number in a signed format even if positive: 128 is {@code d10080}, not {@code cc80}.
   */
  MsgpackWriter signed(long number) {
    if (number >= MIN_FIXED_INT && number <= Byte.MAX_VALUE) {
      return put((int) number, 0, 0);
    }
    int size =
        number == (byte) number ? 0 : number == (short) number ? 1 : number == (int) number ? 2 : 3;
    return put(INT8 + size, number, 1 << size);
  }

  byte[] toByteArray() {
    if (large == null) {
      return Arrays.copyOf(buffer, length);
    }
    return ByteBuffer.allocate(Math.addExact(length, large.length))
        .put(buffer, 0, largeAt)
        .put(large)
        .put(buffer, largeAt, length - largeAt)
        .array();
  }

  /** Writes a format byte, followed by the low {@code count} bytes of the number, big-endian. */
  private MsgpackWriter put(int formatByte, long number, int count) {
    ensureCapacity(1 + count);
    buffer[length++] = (byte) formatByte;
    for (int shift = Byte.SIZE * (count - 1); shift >= 0; shift -= Byte.SIZE) {
      buffer[length++] = (byte) (number >>> shift);
    }
    return this;
  }

  private void ensureCapacity(int more) {
    if (more > buffer.length - length) {
      // Without room for the fields that follow a large value, they would double the buffer.
      int wanted = Math.addExact(length + INITIAL_CAPACITY, more);
      buffer = Arrays.copyOf(buffer, Math.max(wanted, 2 * buffer.length));
    }
  }
}
