package io.memberlist.cluster.internal.eviction;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;

/** Streams over arrays for one thread. The JDK's take a lock for each field of a message. */
@SuppressWarnings("UnsynchronizedOverridesSynchronized")
final class Unlocked {

  static final class Input extends ByteArrayInputStream {

    Input(byte[] bytes) {
      super(bytes);
    }

    @Override
    public int read(byte[] into, int offset, int length) {
      int some = Math.min(length, count - pos);
      System.arraycopy(buf, pos, into, offset, some);
      pos += some;
      return some == 0 && length > 0 ? -1 : some;
    }
  }

  static final class Output extends ByteArrayOutputStream {

    Output() {
      super(128);
    }

    @Override
    public void write(byte[] from, int offset, int length) {
      if (count + length > buf.length) {
        buf = Arrays.copyOf(buf, count + length + Long.BYTES);
      }
      System.arraycopy(from, offset, buf, count, length);
      count += length;
    }
  }

  private Unlocked() {}
}
