package io.memberlist.internal;

import java.util.regex.Pattern;

/** Makes text from other members safe for a log line or a message. */
public final class UntrustedText {

  private static final int MAX_LENGTH = 300;

  /** Matches control characters, line separators and characters that change the text direction. */
  private static final Pattern UNSAFE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}\\p{Cs}]");

  private UntrustedText() {}

  /** Escapes the text to a single line, and truncates it to 300 characters. */
  public static String escape(String text) {
    return escape(text, MAX_LENGTH);
  }

  /** Escapes the text to a single line, and truncates it to so many characters. */
  public static String escape(String text, int maxLength) {
    boolean tooLong =
        text.length() > maxLength && text.codePointCount(0, text.length()) > maxLength;
    var shortened =
        tooLong ? text.substring(0, text.offsetByCodePoints(0, maxLength)) + "..." : text;
    var unsafe = UNSAFE.matcher(shortened);
    return unsafe.find()
        ? unsafe.replaceAll(found -> String.format("\\\\u%04x", found.group().codePointAt(0)))
        : shortened;
  }
}
