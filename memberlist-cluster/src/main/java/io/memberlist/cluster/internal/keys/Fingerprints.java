package io.memberlist.cluster.internal.keys;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Locale;

/** Computes fingerprints, which identify encryption keys without revealing them. */
public final class Fingerprints {

  private static final int BYTES = 8;

  private Fingerprints() {}

  public static String of(byte[] key) {
    try {
      return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(key), 0, BYTES);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform has SHA-256", e);
    }
  }

  /**
   * Validates a fingerprint, and returns it in lower case. The error does not include the text, in
   * case the caller passed the key itself by mistake.
   */
  public static String parse(String text) {
    if (text.length() != 2 * BYTES || !text.chars().allMatch(HexFormat::isHexDigit)) {
      throw new IllegalArgumentException("a fingerprint has 16 hexadecimal digits");
    }
    return text.toLowerCase(Locale.ROOT);
  }
}
