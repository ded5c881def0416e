package io.memberlist;

/** Thrown when an encryption key is invalid. Never reveals the key. */
public final class InvalidKeyException extends MemberlistException {
  private static final long serialVersionUID = 1L;

  private final int length;

  /** Creates an exception for a key of the given invalid length, in bytes. */
  public InvalidKeyException(int length) {
    this(
        "the encryption key has " + length + " bytes; AES-GCM keys have 16, 24 or 32 bytes",
        length);
  }

  /** Creates an exception with the given message and key length. */
  public InvalidKeyException(String message, int length) {
    super(message);
    this.length = length;
  }

  /** Returns the key length in bytes. */
  public int length() {
    return length;
  }
}
