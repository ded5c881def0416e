package io.memberlist.internal.codec;

import java.util.Arrays;

/**
 * Compresses with LZW, least significant bit first and with 8-bit literals. The greedy longest
 * match makes the code sequence unique, so the output equals Go's byte for byte.
 *
 * <p>The dictionary is an open-addressing hash table of {@code int}. Each entry packs a 20-bit key
 * (prefix code and next byte) and a 12-bit code. The table is reused, so the class is not
 * thread-safe.
 */
final class LzwEncoder {

  static final int CLEAR = 256;
  static final int EOF = 257;
  static final int FIRST_WIDTH = 9;

  /** The result of {@link #encode} when the output exceeds the limit. */
  static final int TOO_LONG = -1;

  private static final int LAST_CODE = 4095;
  private static final int MAX_TABLE_SIZE = 16384;
  private static final int WORDS_FOR_ALL_PAIRS = 65_536 / Integer.SIZE;
  private static final byte[] EMPTY = {};

  private int[] table = {};
  private int tableSize;
  private int shift;

  private byte[] out = EMPTY;
  private int position;
  private int limit;
  private int bits;
  private int bitCount;

  private int width;
  private int highestCode;
  private int nextWidthAt;

  /**
   * Compresses a slice into {@code target}.
   *
   * @param limit the end of the available space in {@code target}, exclusive
   * @return the position after the last byte written, or {@link #TOO_LONG} if space runs out
   */
  int encode(Buf in, byte[] target, int offset, int limit) {
    this.position = offset;
    this.limit = limit;
    this.bits = 0;
    this.bitCount = 0;
    sizeTable(in.length());
    if (needsMoreCodesThan((int) (8L * (limit - offset) / FIRST_WIDTH), in)) {
      return TOO_LONG;
    }
    this.out = target;
    resetDictionary();
    boolean fits = emit(CLEAR) && emitData(in) && emit(EOF) && flush();
    out = EMPTY;
    return fits ? position : TOO_LONG;
  }

  /**
   * Detects incompressible input, such as encrypted payloads, for a fraction of the cost of
   * compressing it. A pair of bytes that has not occurred before is in no dictionary entry, so a
   * code ends between the two. Pairs whose bits collide count as repeated, so there are no false
   * positives.
   */
  private boolean needsMoreCodesThan(int codes, Buf in) {
    if (in.length() <= codes) {
      return false;
    }
    int[] seen = table;
    int mask = Math.min(tableSize, WORDS_FOR_ALL_PAIRS) - 1;
    Arrays.fill(seen, 0, mask + 1, 0);
    byte[] bytes = in.array();
    int end = in.offset() + in.length();
    int repeatsToFit = in.length() - codes;
    int pair = bytes[in.offset()] & 0xff;
    for (int i = in.offset() + 1; i < end; i++) {
      pair = pair << 8 | bytes[i] & 0xff;
      int word = pair >>> 5 & mask;
      int before = seen[word];
      int after = before | 1 << pair; // A shift uses only the lowest five bits.
      if (after == before && --repeatsToFit == 0) {
        return false;
      }
      seen[word] = after;
    }
    return true;
  }

  private boolean emitData(Buf in) {
    if (in.isEmpty()) {
      return true;
    }
    byte[] bytes = in.array();
    int[] entries = table;
    int end = in.offset() + in.length();
    int current = bytes[in.offset()] & 0xff;
    for (int i = in.offset() + 1; i < end; i++) {
      int next = bytes[i] & 0xff;
      int key = current << 8 | next;
      int slot = find(entries, key);
      int entry = entries[slot];
      if (entry != 0) {
        current = entry & 0xfff;
        continue;
      }
      if (!emit(current)) {
        return false;
      }
      current = next;
      if (advanceCode()) {
        entries[slot] = key << 12 | highestCode;
      } else if (!emitClear()) {
        return false;
      }
    }
    return emit(current) && (advanceCode() || emitClear());
  }

  /** Allocates the next code. Returns false if the codes are exhausted and a CLEAR is due. */
  private boolean advanceCode() {
    highestCode++;
    if (highestCode == nextWidthAt) {
      width++;
      nextWidthAt *= 2;
    }
    return highestCode != LAST_CODE;
  }

  private boolean emitClear() {
    if (!emit(CLEAR)) {
      return false;
    }
    resetDictionary();
    return true;
  }

  private void resetDictionary() {
    width = FIRST_WIDTH;
    highestCode = EOF;
    nextWidthAt = 1 << FIRST_WIDTH;
    Arrays.fill(table, 0, tableSize, 0);
  }

  /**
   * Sizes the table at two to four slots per possible entry. Clearing a larger table would cost
   * more than its fewer collisions save.
   */
  private void sizeTable(int inputLength) {
    tableSize = Math.min(MAX_TABLE_SIZE, 4 * Integer.highestOneBit(inputLength | 64));
    // The table also shrinks, so that an idle node does not keep the one from its busiest moment.
    if (tableSize > table.length || tableSize < table.length / 4) {
      table = new int[tableSize];
    }
    shift = Integer.numberOfLeadingZeros(tableSize) + 1;
  }

  /**
   * Returns the slot that holds {@code key}, or the free slot where it belongs. A free slot is 0,
   * which no entry can be because codes start at 258.
   */
  private int find(int[] entries, int key) {
    int mask = tableSize - 1;
    int slot = (key * 0x9E3779B1) >>> shift;
    while (true) {
      int entry = entries[slot];
      if (entry == 0 || entry >>> 12 == key) {
        return slot;
      }
      slot = (slot + 1) & mask;
    }
  }

  private boolean emit(int code) {
    bits |= code << bitCount;
    bitCount += width;
    while (bitCount >= 8) {
      if (position == limit) {
        return false;
      }
      out[position++] = (byte) bits;
      bits >>>= 8;
      bitCount -= 8;
    }
    return true;
  }

  private boolean flush() {
    if (bitCount == 0) {
      return true;
    }
    if (position == limit) {
      return false;
    }
    out[position++] = (byte) bits;
    return true;
  }
}
