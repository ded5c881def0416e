package io.memberlist.spring.internal.codec;

import io.memberlist.cluster.internal.codec.TooLargeException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/** Collects bytes up to a limit, and only counts the rest, so that refusing costs no memory. */
final class BoundedBytes extends OutputStream {

  private final int limit;
  private final List<byte[]> chunks = new ArrayList<>(1);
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
    if (out.chunks.size() == 1) {
      return out.chunks.getFirst();
    }
    var all = ByteBuffer.allocate((int) out.count);
    out.chunks.forEach(all::put);
    return all.array();
  }

  @Override
  public void write(int oneByte) {
    write(new byte[] {(byte) oneByte}, 0, 1);
  }

  @Override
  public void write(byte[] more, int offset, int length) {
    count += length;
    if (count <= limit) {
      chunks.add(Arrays.copyOfRange(more, offset, offset + length));
    }
  }
}
