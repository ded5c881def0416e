package io.memberlist.internal.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;

/** Strict UTF-8 decoding, which refuses invalid bytes instead of replacing them. */
public final class Utf8 {

  private static final char REPLACEMENT = '\ufffd';

  private Utf8() {}

  /**
   * Decodes UTF-8.
   *
   * @throws MalformedMessageException if the bytes are not UTF-8
   */
  static String decode(byte[] bytes) {
    String text = new String(bytes, UTF_8);
    if (text.indexOf(REPLACEMENT) >= 0 && !isValid(bytes)) {
      throw CodecRefusal.BODY_MALFORMED.at(0, "a string is not valid UTF-8");
    }
    return text;
  }

  public static boolean isValid(byte[] bytes) {
    return Arrays.equals(new String(bytes, UTF_8).getBytes(UTF_8), bytes);
  }
}
