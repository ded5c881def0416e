package io.memberlist.cli.agent;

import io.memberlist.Node;
import io.memberlist.UntrustedText;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Names and addresses for people's eyes: what came from the network cannot control the terminal.
 */
public final class AgentText {

  private static final Pattern PIECE = Pattern.compile("(?s).{1,100}");

  private AgentText() {}

  /** The text with control characters escaped. */
  public static String plain(String text) {
    // The escaping shortens long text, which a decoded packet must not lose.
    return PIECE
        .matcher(text)
        .replaceAll(piece -> Matcher.quoteReplacement(UntrustedText.escape(piece.group())));
  }

  /** {@code host:port}, IPv6 in brackets. */
  public static String address(Node node) {
    return node.addressText();
  }

  /** Name and address. */
  public static String of(Node node) {
    return plain(node.name()) + "  " + address(node);
  }

  static String of(List<Node> nodes) {
    return String.join(", ", nodes.stream().map(AgentText::of).toList());
  }
}
