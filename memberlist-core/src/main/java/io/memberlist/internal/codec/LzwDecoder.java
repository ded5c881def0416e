package io.memberlist.internal.codec;

import io.memberlist.internal.wire.CodecRefusal;
import io.memberlist.internal.wire.MalformedMessageException;
import java.util.Arrays;

/**
 * Decompresses LZW. Not thread-safe.
 *
 * <p>Every dictionary entry is a run of the output already written: the text of a code plus the
 * byte after it. The table therefore holds an offset and a length per code instead of chains of
 * prefixes. It is reused without clearing, because a code is looked up only after it was defined.
 */
final class LzwDecoder {

  private static final int MAX_WIDTH = 12;
  private static final int CODES = 1 << MAX_WIDTH;
  private static final int MIN_OUTPUT_CAPACITY = 512;
  private static final byte[] EMPTY = {};

  private int[] entryOffsets = {};
  private int[] entryLengths = {};

  private byte[] in = EMPTY;
  private int inPosition;
  private int inEnd;
  private int bits;
  private int bitCount;

  private byte[] out = EMPTY;
  private int outLength;
  private int limit;

  private int width;
  private int highestCode;
  private int nextWidthAt;

  /**
   * Decompresses a slice. The output grows with the data and is never sized by a claimed length.
   *
   * @param limit the maximum length of the output
   * @throws MalformedMessageException if the data is truncated, is not LZW, or exceeds the limit
   */
  byte[] decode(Buf compressed, int limit) {
    // Each code takes over a byte and defines one entry, so a packet never needs the full 32 KB.
    int codes = (int) Math.min(CODES, LzwEncoder.EOF + 1L + compressed.length());
    if (entryOffsets.length < codes) {
      entryLengths = new int[codes];
      entryOffsets = new int[codes];
    }
    in = compressed.array();
    inPosition = compressed.offset();
    inEnd = compressed.offset() + compressed.length();
    bits = 0;
    bitCount = 0;
    out = new byte[(int) Math.min(limit, Math.max(MIN_OUTPUT_CAPACITY, 2L * compressed.length()))];
    outLength = 0;
    this.limit = limit;
    resetDictionary();
    try {
      run();
      return outLength == out.length ? out : Arrays.copyOf(out, outLength);
    } finally {
      in = EMPTY;
      out = EMPTY;
    }
  }

  /**
   * Returns how many bytes the last call wrote, even if it failed, so that the work can be charged.
   */
  int produced() {
    return outLength;
  }

  private void run() {
    while (true) {
      int code = nextCode();
      if (code == LzwEncoder.EOF) {
        return;
      }
      if (code == LzwEncoder.CLEAR) {
        resetDictionary();
      } else if (code < LzwEncoder.CLEAR) {
        writeLiteral(code);
      } else if (code <= highestCode) {
        writeEntry(code);
      } else {
        throw failed("LZW code " + code + " is not defined");
      }
    }
  }

  private void resetDictionary() {
    width = LzwEncoder.FIRST_WIDTH;
    highestCode = LzwEncoder.EOF;
    nextWidthAt = 1 << LzwEncoder.FIRST_WIDTH;
  }

  private int nextCode() {
    while (bitCount < width) {
      if (inPosition == inEnd) {
        throw failed("LZW data end without EOF code");
      }
      bits |= (in[inPosition++] & 0xff) << bitCount;
      bitCount += 8;
    }
    int code = bits & (1 << width) - 1;
    bits >>>= width;
    bitCount -= width;
    return code;
  }

  private void writeLiteral(int value) {
    ensureCapacity(1);
    out[outLength++] = (byte) value;
    defineNextCode(1);
  }

  private void writeEntry(int code) {
    int from = entryOffsets[code];
    int count = entryLengths[code];
    ensureCapacity(count);
    int written = Math.min(count, outLength - from);
    System.arraycopy(out, from, out, outLength, written);
    if (written < count) { // The newest entry ends with its own first byte.
      out[outLength + written] = out[from];
    }
    outLength += count;
    defineNextCode(count);
  }

  /** Defines the next code as the text just written plus the byte that will follow it. */
  private void defineNextCode(int count) {
    if (highestCode == CODES - 1) {
      return;
    }
    highestCode++;
    entryOffsets[highestCode] = outLength - count;
    entryLengths[highestCode] = count + 1;
    if (highestCode == nextWidthAt) {
      width++;
      nextWidthAt *= 2;
    }
  }

  private void ensureCapacity(int count) {
    long needed = (long) outLength + count;
    if (needed > limit) {
      throw CodecRefusal.DECOMPRESSED_TOO_LARGE.at(
          inPosition, "decompressed data are larger than limit " + limit);
    }
    if (needed > out.length) {
      out = Arrays.copyOf(out, (int) Math.min(limit, Math.max(needed, 2L * out.length)));
    }
  }

  private MalformedMessageException failed(String text) {
    return CodecRefusal.DECOMPRESS_FAILED.at(inPosition, text);
  }
}
