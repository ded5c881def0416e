package io.memberlist.internal.net;

import java.util.ArrayList;
import java.util.List;

/** Cleans up text that came from a file, an environment variable or a shell. */
public final class PlainText {

  private PlainText() {}

  /**
   * Strips surrounding spaces, line ends, a byte-order mark, and one pair of quotes, which {@code
   * docker run --env-file} takes for a part of the value.
   */
  public static String of(String text) {
    var bare = stripped(text);
    int last = bare.length() - 1;
    boolean quoted =
        last > 0
            && bare.charAt(0) == bare.charAt(last)
            && (bare.charAt(0) == '"' || bare.charAt(0) == '\'');
    return quoted ? stripped(bare.substring(1, last)) : bare;
  }

  private static String stripped(String text) {
    int from = 0;
    int to = text.length();
    while (from < to && isInvisible(text.charAt(from))) {
      from++;
    }
    while (to > from && isInvisible(text.charAt(to - 1))) {
      to--;
    }
    return text.substring(from, to);
  }

  /** Splits a list at commas, semicolons, spaces and line ends. */
  public static List<String> words(String text) {
    var words = new ArrayList<String>();
    int from = 0;
    for (int i = 0; i <= text.length(); i++) {
      if (i == text.length() || separates(text.charAt(i))) {
        var word = of(text.substring(from, i));
        if (!word.isEmpty()) {
          words.add(word);
        }
        from = i + 1;
      }
    }
    return words;
  }

  static boolean separates(char c) {
    return c == ',' || c == ';' || isInvisible(c);
  }

  /** Returns whether this is white space, a control character or a zero-width mark. */
  private static boolean isInvisible(char c) {
    return c <= ' '
        || c >= 0x7f
            && (Character.isWhitespace(c)
                || Character.isSpaceChar(c)
                || Character.isISOControl(c)
                || Character.getType(c) == Character.FORMAT);
  }
}
