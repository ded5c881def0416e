package io.memberlist.internal.codec;

import io.memberlist.internal.wire.CodecRefusal;
import io.memberlist.internal.wire.CompressBody;
import io.memberlist.internal.wire.MalformedMessageException;
import org.jspecify.annotations.Nullable;

/**
 * Wraps a whole message, including its type byte, in an LZW-compressed message. Not thread-safe, as
 * it reuses its tables.
 *
 * <p>A small packet can decompress to megabytes, so decompression draws on a budget that works like
 * a token bucket: received bytes refill it, and decompressed bytes drain it. This bounds the CPU
 * time and memory that a sender can cause per byte sent.
 */
public final class CompressionLayer {

  /**
   * The limit for the decompressed size of one message, and of all messages in a packet together.
   */
  static final int MAX_OUTPUT = 40 * 1024 * 1024;

  /** The space reserved for the wrapper's header, whose length depends on that of the data. */
  static final int HEADER_RESERVE = CompressBody.MAX_HEADER_LENGTH;

  /** Every datagram may decompress to this size, even when the budget is used up. */
  static final int MIN_BUDGET = 128 * 1024;

  /** Each received byte adds this many bytes to the decompression budget. */
  private static final int BUDGET_PER_BYTE = 16;

  /** The budget is capped, so that an untrusted message cannot exhaust a small heap. */
  private static final int MAX_BUDGET =
      (int) Math.min(MAX_OUTPUT, Math.max(MIN_BUDGET, Runtime.getRuntime().maxMemory() / 8));

  /** An idle cluster sends only pings and acks, which are too short to be compressed. */
  private static final int PLAIN_PACKETS_UNTIL_IDLE = 16;

  private final LzwEncoder encoder = new LzwEncoder();
  private @Nullable LzwDecoder decoder;
  private int plainPackets;
  private int budget = MAX_BUDGET;

  /**
   * Compresses a message into {@code target}.
   *
   * @param target needs {@link #HEADER_RESERVE} bytes after the offset in addition to the limit
   * @param limit the maximum length of the result
   * @return the slice of {@code target} that holds the result, or null if it exceeds the limit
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

  /** Refills the budget for a newly received packet of the given length. */
  void beginPacket(int length) {
    if (++plainPackets == PLAIN_PACKETS_UNTIL_IDLE) {
      decoder = null; // An idle node does not need the decoder's tables.
    }
    budget = Math.min(MAX_BUDGET, Math.max(MIN_BUDGET, budget + BUDGET_PER_BYTE * length));
  }

  /**
   * Decompresses a message. The output is charged to the budget even on failure, or else a sender
   * could burn CPU time for free with parts that fail at their end.
   *
   * @throws MalformedMessageException if the algorithm is unknown, the data is not valid LZW, or
   *     the output exceeds the budget
   */
  public Buf decode(CompressBody body) {
    if (body.algorithm() != CompressBody.LZW) {
      throw CodecRefusal.DECOMPRESS_FAILED.with(
          "compression algorithm " + body.algorithm() + " is unknown");
    }
    byte[] data = body.data();
    if (data == null || data.length == 0) {
      throw CodecRefusal.DECOMPRESS_FAILED.with("a compression wrapper without data");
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
