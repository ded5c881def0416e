package io.memberlist.internal.codec;

import io.memberlist.internal.wire.CodecRefusal;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;

/** A stream that fails as soon as the peer sends more bytes than a message may have. */
final class BoundedInputStream extends FilterInputStream {

  private final long limit;
  private long remaining;

  BoundedInputStream(InputStream in, long limit) {
    super(in);
    this.limit = limit;
    remaining = limit;
  }

  @Override
  public int read() throws IOException {
    int value = super.read();
    if (value >= 0) {
      count(1);
    }
    return value;
  }

  @Override
  public int read(byte[] target, int offset, int length) throws IOException {
    // Reading one byte past the limit reveals an oversized message.
    int count = super.read(target, offset, (int) Math.min(length, remaining + 1));
    if (count > 0) {
      count(count);
    }
    return count;
  }

  private void count(int bytes) {
    remaining -= bytes;
    if (remaining < 0) {
      throw CodecRefusal.STREAM_TOO_LARGE.with("a stream message of more than " + limit + " bytes");
    }
  }
}
