package io.memberlist.internal.codec;

import io.memberlist.internal.wire.CompressBody;
import io.memberlist.internal.wire.MalformedMessageException;
import io.memberlist.internal.wire.Refusal;
import org.jspecify.annotations.Nullable;

/**
 * Compression wrapper: a record with the compressed bytes of a whole message, its type byte
 * included.
 *
 * <p>Keeps its tables, so it belongs to one thread; the decoder's are made when first needed.
 */
public final class CompressionLayer {

  /** Most output of one layer, and of all layers of a datagram together. */
  static final int MAX_OUTPUT = 40 * 1024 * 1024;

  /** For the header of the wrapper, whose length depends on that of the data. */
  static final int HEADER_RESERVE = CompressBody.MAX_HEADER_LENGTH;

  /** Every datagram may decompress to this size, even when the budget is used up. */
  static final int MIN_BUDGET = 128 * 1024;

  /** Each received byte adds this many bytes to the decompression budget. */
  private static final int BUDGET_PER_BYTE = 16;

  /** A stranger's message must not take the whole of a small heap. */
  private static final int MAX_BUDGET =
      (int) Math.min(MAX_OUTPUT, Math.max(MIN_BUDGET, Runtime.getRuntime().maxMemory() / 8));

  /** An idle cluster sends only pings and acks, which are too short to be compressed. */
  private static final int PLAIN_PACKETS_UNTIL_IDLE = 16;

  private final LzwEncoder encoder = new LzwEncoder();
  private @Nullable LzwDecoder decoder;
  private int plainPackets;
  private int budget = MAX_BUDGET;

  /**
   * Wraps a message.
   *
   * @param target needs {@link #HEADER_RESERVE} more bytes behind the offset than may be written
   * @param limit most bytes that the wrapped message may have
   * @return its place in {@code target}, somewhere behind the offset; null if it would be longer
   */
  @Nullable Buf encode(Buf message, byte[] target, int offset, int limit) {
    int dataAt = offset + HEADER_RESERVE;
    int end = encoder.encode(message, target, dataAt, Math.min(target.length, dataAt + limit));
    if (end == LzwEncoder.TOO_LONG) {
      return null;
    }
    byte[] header = CompressBody.header(end - dataAt);
    int start = dataAt - header.length;
    System.arraycopy(header, 0, target, start, header.length);
    return end - start > limit ? null : new Buf(target, start, end - start);
  }

  /** Begins with another datagram, of that length. */
  void beginPacket(int length) {
    if (++plainPackets == PLAIN_PACKETS_UNTIL_IDLE) {
      decoder = null; // an idle node need not keep its tables
    }
    budget = Math.min(MAX_BUDGET, Math.max(MIN_BUDGET, budget + BUDGET_PER_BYTE * length));
  }

  /**
   * Undoes the compression. What was produced counts even if it is of no use, else failing parts of
   * a datagram would cost nothing but our time.
   *
   * @throws MalformedMessageException if the algorithm is unknown, the data are no LZW, or too much
   *     comes out
   */
  public Buf decode(CompressBody body) {
    if (body.algorithm() != CompressBody.LZW) {
      throw Refusal.DECOMPRESS_FAILED.with(
          "compression algorithm " + body.algorithm() + " is unknown");
    }
    byte[] data = body.data();
    if (data == null || data.length == 0) {
      throw Refusal.DECOMPRESS_FAILED.with("a compression wrapper without data");
    }
    var lzw = decoder == null ? new LzwDecoder() : decoder;
    decoder = lzw;
    plainPackets = 0;
    try {
      return Buf.of(lzw.decode(Buf.of(data), budget));
    } finally {
      budget -= lzw.produced();
    }
  }
}
