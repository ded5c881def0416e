package io.memberlist.cluster.internal.codec;

/** Thrown for a value whose bytes exceed a limit. The caller names the limit's setting. */
public final class TooLargeException extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  private final long bytes;

  public TooLargeException(long bytes) {
    super("the value takes " + bytes + " bytes");
    this.bytes = bytes;
  }

  /** Returns the bytes if they are within the limit, and throws otherwise. */
  public static byte[] check(byte[] bytes, int limit) {
    if (bytes.length > limit) {
      throw new TooLargeException(bytes.length);
    }
    return bytes;
  }

  public long bytes() {
    return bytes;
  }
}
