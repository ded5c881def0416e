package io.memberlist.spring.internal.codec;

import io.memberlist.cluster.internal.codec.TooLargeException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.function.Consumer;

/** Collects bytes up to a limit, and only counts the rest, so that refusing costs no memory. */
final class BoundedBytes extends OutputStream {

  private static final byte[] NONE = {};

  private final int limit;
  private byte[] bytes = NONE;
  private long count;

  private BoundedBytes(int limit) {
    this.limit = limit;
  }

  /**
   * Returns what the writer writes.
   *
   * @throws TooLargeException if that exceeds the limit
   */
  static byte[] of(int limit, Consumer<OutputStream> writer) {
    var out = new BoundedBytes(limit);
    writer.accept(out);
    if (out.count > limit) {
      throw new TooLargeException(out.count);
    }
    return out.count == out.bytes.length ? out.bytes : Arrays.copyOf(out.bytes, (int) out.count);
  }

  @Override
  public void write(int oneByte) {
    write(new byte[] {(byte) oneByte}, 0, 1);
  }

  @Override
  public void write(byte[] more, int offset, int length) {
    long end = count + length;
    if (end <= limit) {
      if (end > bytes.length) {
        bytes = Arrays.copyOf(bytes, (int) Math.min(limit, Math.max(end, 2L * bytes.length)));
      }
      System.arraycopy(more, offset, bytes, (int) count, length);
    }
    count = end;
  }
}
