package io.memberlist.research.benchmark;

import io.memberlist.internal.table.NodeInfo;
import io.memberlist.internal.wire.Alive;
import io.memberlist.internal.wire.MessageWriter;
import io.memberlist.internal.wire.NodeAddress;
import java.io.ByteArrayOutputStream;
import java.util.Locale;

/** What the members of a cluster say of themselves. */
final class Announcements {

  private static final int PACKET = 1400;
  private static final byte[] VERSIONS = {1, 5, 2, 0, 0, 0};

  private Announcements() {}

  static NodeInfo member(int number) {
    byte[] ip = {10, 0, (byte) (number >> 8), (byte) number};
    var name = String.format(Locale.ROOT, "n%07d", number);
    return new NodeInfo(name, new NodeAddress(ip, 7946), null, VERSIONS);
  }

  static Alive of(NodeInfo member, int incarnation) {
    return new Alive(
        incarnation, member.name(), member.address(), member.meta(), member.versions());
  }

  /** As much as gossip puts into one packet. */
  static byte[] packetful() {
    var writer = new MessageWriter();
    var bytes = new ByteArrayOutputStream();
    for (int i = 1; ; i++) {
      byte[] next = writer.encode(of(member(i), i));
      if (bytes.size() + next.length > PACKET) {
        return bytes.toByteArray();
      }
      bytes.writeBytes(next);
    }
  }
}
