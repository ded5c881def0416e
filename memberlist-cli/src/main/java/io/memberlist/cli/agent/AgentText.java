package io.memberlist.cli.agent;

import io.memberlist.Node;
import io.memberlist.internal.UntrustedText;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Formats names and addresses as human-readable text. It escapes text from the network, so that
 * such text cannot control the terminal.
 */
public final class AgentText {

  private static final Pattern PIECE = Pattern.compile("(?s).{1,100}");

  private AgentText() {}

  /** Returns the text with control characters escaped. */
  public static String plain(String text) {
    // Escapes piece by piece, because UntrustedText.escape truncates text to 300 characters.
    return PIECE
        .matcher(text)
        .replaceAll(piece -> Matcher.quoteReplacement(UntrustedText.escape(piece.group())));
  }

  /** Returns the node's address as {@code host:port}, with an IPv6 host in brackets. */
  public static String address(Node node) {
    return node.addressText();
  }

  /** Returns the node's escaped name and its address. */
  public static String of(Node node) {
    return plain(node.name()) + "  " + address(node);
  }

  static String of(List<Node> nodes) {
    return String.join(", ", nodes.stream().map(AgentText::of).toList());
  }
}
