package io.memberlist.internal.wire;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Writes msgpack as peers do, into memory: no {@code str8}, no {@code bin}, int fields in the
 * signed types. By hand, because few forms are ever written and this is the hottest code there is.
 * Reused from message to message; one thread at a time.
 */
final class MsgpackWriter {

  private static final int NIL = 0xc0;
  private static final int FALSE = 0xc2;
  private static final int TRUE = 0xc3;
  private static final int UINT8 = 0xcc; // those of more bytes follow it
  private static final int INT8 = 0xd0;
  private static final int FIXED_RAW = 0xa0;
  private static final int RAW16 = 0xda;
  private static final int FIXED_MAP = 0x80;
  private static final int MAP16 = 0xde;

  private static final int MAX_FIXED_RAW = 31;
  private static final int MAX_FIXED_MAP = 15;
  private static final int MIN_FIXED_INT = -32;
  private static final int INITIAL_CAPACITY = 256;
  private static final int MAX_RETAINED_CAPACITY = 64 * 1024;

  private byte[] buffer = new byte[INITIAL_CAPACITY];
  private int length;

  /** Forgets what was written so far, and the room that a whole state took. */
  MsgpackWriter clear() {
    length = 0;
    if (buffer.length > MAX_RETAINED_CAPACITY) {
      buffer = new byte[INITIAL_CAPACITY];
    }
    return this;
  }

  /** Bytes that are no msgpack: user state. */
  MsgpackWriter raw(byte[] bytes) {
    ensureCapacity(bytes.length);
    System.arraycopy(bytes, 0, buffer, length, bytes.length);
    length += bytes.length;
    return this;
  }

  /** A type byte in front of a message. */
  MsgpackWriter type(int type) {
    return put(type, 0, 0);
  }

  MsgpackWriter mapHeader(int entries) {
    return header(entries, MAX_FIXED_MAP, FIXED_MAP, MAP16);
  }

  /** What is in front of text or bytes, which the wire does not tell apart. */
  MsgpackWriter bytesHeader(int count) {
    return header(count, MAX_FIXED_RAW, FIXED_RAW, RAW16);
  }

  private MsgpackWriter header(int count, int maxFixed, int fixed, int wide) {
    if (count <= maxFixed) {
      return put(fixed | count, 0, 0);
    }
    return count <= 0xffff ? put(wide, count, Short.BYTES) : put(wide + 1, count, Integer.BYTES);
  }

  /** Text or bytes; null is nil. */
  MsgpackWriter bytes(byte @Nullable [] bytes) {
    return bytes == null ? put(NIL, 0, 0) : bytesHeader(bytes.length).raw(bytes);
  }

  MsgpackWriter flag(boolean flag) {
    return put(flag ? TRUE : FALSE, 0, 0);
  }

  /** What is not negative, in as few bytes as possible. */
  MsgpackWriter unsigned(long number) {
    if (number <= Byte.MAX_VALUE) {
      return put((int) number, 0, 0);
    }
    int size = number <= 0xff ? 0 : number <= 0xffff ? 1 : 2;
    return put(UINT8 + size, number, 1 << size);
  }

  /** In the signed types, also what is positive: 128 is {@code d10080}, not {@code cc80}. */
  MsgpackWriter signed(long number) {
    if (number >= MIN_FIXED_INT && number <= Byte.MAX_VALUE) {
      return put((int) number, 0, 0);
    }
    int size =
        number == (byte) number ? 0 : number == (short) number ? 1 : number == (int) number ? 2 : 3;
    return put(INT8 + size, number, 1 << size);
  }

  byte[] toByteArray() {
    return Arrays.copyOf(buffer, length);
  }

  /** A byte that says what follows, and {@code count} bytes of the number. */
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
      buffer = Arrays.copyOf(buffer, Math.max(Math.addExact(length, more), 2 * buffer.length));
    }
  }
}
