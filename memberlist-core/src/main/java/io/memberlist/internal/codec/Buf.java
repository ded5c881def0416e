package io.memberlist.internal.codec;

import io.memberlist.internal.wire.MsgpackReader;
import java.util.Arrays;

/**
 * A slice of a byte array that the slice does not own. Use {@link #toArray()} for bytes that must
 * outlive the current call.
 */
public record Buf(byte[] array, int offset, int length) {

  /** Checks the bounds once, so that the layers need not. */
  public Buf {
    if (offset < 0 || length < 0 || length > array.length - offset) {
      throw new IndexOutOfBoundsException(
          "range " + offset + " + " + length + " of " + array.length + " bytes");
    }
  }

  public static Buf of(byte[] bytes) {
    return new Buf(bytes, 0, bytes.length);
  }

  public boolean isEmpty() {
    return length == 0;
  }

  /** Returns the unsigned byte at an index relative to the slice. */
  public int u8(int index) {
    return array[offset + index] & 0xff;
  }

  public int u16(int index) {
    return u8(index) << 8 | u8(index + 1);
  }

  public int u32(int index) {
    return u16(index) << 16 | u16(index + 2);
  }

  /** Returns the slice without its first {@code count} bytes. */
  public Buf skip(int count) {
    return new Buf(array, offset + count, length - count);
  }

  public Buf slice(int from, int count) {
    return new Buf(array, offset + from, count);
  }

  MsgpackReader reader() {
    return new MsgpackReader().reset(array, offset, length);
  }

  public byte[] toArray() {
    return Arrays.copyOfRange(array, offset, offset + length);
  }
}
