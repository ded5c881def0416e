package io.memberlist.internal.channel;

import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.NoSuchElementException;

/** A slice of a byte array that holds whole messages, each preceded by its four-byte length. */
final class Messages implements Iterable<byte[]> {

  static final int PREFIX_BYTES = Integer.BYTES;

  private final byte[] array;
  private final int offset;
  private final int length;

  Messages(byte[] array, int offset, int length) {
    this.array = array;
    this.offset = offset;
    this.length = length;
  }

  /** Returns the memory that these messages keep from being collected. */
  int retainedBytes() {
    return array.length;
  }

  int count() {
    var in = ByteBuffer.wrap(array);
    int count = 0;
    for (int at = offset; at < offset + length; at += PREFIX_BYTES + in.getInt(at)) {
      count++;
    }
    return count;
  }

  /** Copies each message when it is asked for. */
  @Override
  public Iterator<byte[]> iterator() {
    var in = ByteBuffer.wrap(array, offset, length);
    return new Iterator<>() {
      @Override
      public boolean hasNext() {
        return in.hasRemaining();
      }

      @Override
      public byte[] next() {
        if (!in.hasRemaining()) {
          throw new NoSuchElementException();
        }
        var message = new byte[in.getInt()];
        in.get(message);
        return message;
      }
    };
  }
}
