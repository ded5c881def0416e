package io.memberlist.internal;

/** The size of a backlog that is not set. */
public final class DefaultBacklog {

  /** The size in a heap that is not small. */
  public static final int USUAL_BYTES = 32 << 20;

  /** Some collectors report a heap of 128 MB as a little less. */
  private static final long SMALL_HEAP_BYTES = 120 << 20;

  /** A node has several buffers of about a backlog, and all fill up when handlers hang. */
  private static final int SHARES_OF_A_SMALL_HEAP = 8;

  private DefaultBacklog() {}

  /** Returns the size for this JVM. */
  public static int bytes() {
    return bytes(Runtime.getRuntime().maxMemory(), 0);
  }

  /** Returns the size for a heap. It shrinks only as far as the largest message still fits. */
  public static int bytes(long heapBytes, long largestMessageBytes) {
    if (heapBytes >= SMALL_HEAP_BYTES) {
      return USUAL_BYTES;
    }
    long needed = (Math.min(largestMessageBytes, USUAL_BYTES) / 3 + 1) * 4;
    return (int) Math.min(USUAL_BYTES, Math.max(heapBytes / SHARES_OF_A_SMALL_HEAP, needed));
  }
}
