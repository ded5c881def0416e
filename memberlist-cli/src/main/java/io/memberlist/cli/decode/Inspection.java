package io.memberlist.cli.decode;

import io.memberlist.internal.wire.CodecRefusal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The result of decoding one packet or stream. It consists of JSON-like maps and lists, formatted
 * like the {@code decoded} field of the core's test vectors.
 *
 * @param parts the layers and messages in reading order
 * @param problem the first reason why a node would reject the input, or null
 */
record Inspection(List<Part> parts, @Nullable Problem problem) {

  /**
   * A message, or a layer around messages, such as encryption.
   *
   * @param depth the nesting level; 0 is outermost
   * @param offset the start in the input, or in the decrypted or decompressed bytes that contain
   *     the part
   * @param length the size in bytes, including the header; for a label, only the header
   * @param layer false for a message
   * @param content the decoded fields
   */
  public record Part(
      int depth, int offset, int length, boolean layer, Map<String, @Nullable Object> content) {}

  /**
   * The reason why a node would reject the input or a part of it.
   *
   * @param refusal the kind of error
   * @param at the offset as in {@link Part}, or -1 if unknown
   * @param text a human-readable description
   */
  public record Problem(CodecRefusal refusal, long at, String text) {}

  /** Returns the layers, outermost first. */
  public List<Map<String, @Nullable Object>> layers() {
    return contents(true);
  }

  /** Returns the messages in order. */
  public List<Map<String, @Nullable Object>> messages() {
    return contents(false);
  }

  /**
   * Returns a map with the keys {@code layers}, {@code messages} and, if there is a problem, {@code
   * error}.
   */
  public Map<String, @Nullable Object> tree() {
    var tree = new LinkedHashMap<String, @Nullable Object>();
    tree.put("layers", layers());
    tree.put("messages", messages());
    if (problem != null) {
      var error = new LinkedHashMap<String, @Nullable Object>();
      error.put("class", problem.refusal().id());
      error.put("at", problem.at());
      error.put("text", problem.text());
      tree.put("error", error);
    }
    return tree;
  }

  private List<Map<String, @Nullable Object>> contents(boolean layer) {
    return parts.stream()
        .filter(part -> part.layer() == layer)
        .<Map<String, @Nullable Object>>map(Part::content)
        .toList();
  }
}
