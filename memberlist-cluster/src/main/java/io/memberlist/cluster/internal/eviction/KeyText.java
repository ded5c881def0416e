package io.memberlist.cluster.internal.eviction;

import java.util.ArrayList;
import java.util.List;

/**
 * The wire representation of a cache key.
 *
 * @param kind a short tag for the type of the key, never a class name
 * @param text the value, or the parts of a composite key, each as {@code kind:length:text}
 */
public record KeyText(String kind, String text) {

  /** Returns a composite key. */
  public static KeyText of(String kind, List<KeyText> parts) {
    var text = new StringBuilder(64);
    for (var part : parts) {
      text.append(part.kind).append(':').append(part.text.length()).append(':').append(part.text);
    }
    return new KeyText(kind, text.toString());
  }

  /**
   * Splits a composite key into its parts. Throws a {@code RuntimeException} if it is malformed.
   */
  public List<KeyText> parts() {
    var parts = new ArrayList<KeyText>(4);
    int at = 0;
    while (at < text.length()) {
      int kindEnd = text.indexOf(':', at);
      int start = text.indexOf(':', kindEnd + 1) + 1;
      int end = start + Integer.parseInt(text, kindEnd + 1, start - 1, 10);
      parts.add(new KeyText(text.substring(at, kindEnd), text.substring(start, end)));
      at = end;
    }
    return parts;
  }
}
