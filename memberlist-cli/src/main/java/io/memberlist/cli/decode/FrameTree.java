package io.memberlist.cli.decode;

import io.memberlist.internal.channel.Frame;
import io.memberlist.internal.channel.Frame.Data;
import io.memberlist.internal.channel.Frame.Forward;
import io.memberlist.internal.channel.Frame.Receipt;
import io.memberlist.internal.channel.LinkReport;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/**
 * Decodes the {@code Chan} field of a ping or ack, which holds a frame of this library's protocol
 * for message channels.
 */
final class FrameTree {

  private static final HexFormat HEX = HexFormat.of();

  private FrameTree() {}

  /**
   * Returns the frame's fields as a tree like those of {@link BodyTree}.
   *
   * @throws IllegalArgumentException if the bytes are not a frame
   */
  static Map<String, Object> of(byte[] bytes) {
    return of(Frame.decode(bytes));
  }

  private static Map<String, Object> of(Frame frame) {
    var tree = new LinkedHashMap<String, Object>();
    switch (frame) {
      case Data data -> {
        tree.put("frame", data.channel().isEmpty() ? "hello" : "data");
        tree.put("sender", data.sender());
        tree.put("session", HEX.toHexDigits(data.session()));
        if (!data.channel().isEmpty()) {
          addLink(data, tree);
        }
      }
      case Receipt receipt -> {
        tree.put("frame", "receipt");
        tree.put("status", word(receipt.status()));
        tree.put("session", HEX.toHexDigits(receipt.session()));
        tree.put("uptimeNanos", receipt.uptime());
        tree.put("link", HEX.toHexDigits(receipt.link()));
        tree.put("next", receipt.next());
      }
      case Forward forward -> {
        tree.put("frame", "forward");
        tree.put("target", forward.target());
        tree.put("data", of(forward.data()));
      }
    }
    return tree;
  }

  private static void addLink(Data data, Map<String, Object> tree) {
    var reports = LinkReport.in(data);
    var payload = new byte[data.length()];
    data.payload().getFirst().get(payload);
    tree.put("channel", data.channel());
    tree.put("peerSession", HEX.toHexDigits(data.peerSession()));
    tree.put("link", HEX.toHexDigits(data.link()));
    tree.put("activity", word(data.activity()));
    tree.put("confirmed", data.confirmed());
    tree.put("first", data.first());
    tree.put("end", data.end());
    tree.put("offset", data.offset());
    tree.put("payload", Map.of("hex", HEX.formatHex(payload)));
    tree.put("payloadLength", (long) payload.length);
    if (!reports.isEmpty()) {
      tree.put("reports", reports.stream().map(FrameTree::of).toList());
    }
  }

  private static Map<String, Object> of(LinkReport report) {
    var tree = new LinkedHashMap<String, Object>();
    tree.put("report", report.hasEnded() ? "ended-link" : "introduction");
    tree.put("sender", report.sender());
    tree.put("session", HEX.toHexDigits(report.session()));
    tree.put("channel", report.channel());
    tree.put("lastMessageAgeNanos", -report.lastMessageAt());
    if (!report.hasEnded()) {
      tree.put("receiver", report.receiver());
    }
    return tree;
  }

  private static String word(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
