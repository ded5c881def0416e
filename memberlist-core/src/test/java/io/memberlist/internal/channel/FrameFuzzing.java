package io.memberlist.internal.channel;

import io.memberlist.internal.channel.Frame.Activity;
import io.memberlist.internal.channel.Frame.Data;
import io.memberlist.internal.channel.Frame.Forward;
import io.memberlist.internal.channel.Frame.Receipt;
import io.memberlist.internal.channel.Frame.Status;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** Feeds a node's channels with a sequence of frames, each after its length in one byte. */
public final class FrameFuzzing {

  private FrameFuzzing() {}

  private static Member node() {
    var network = new Network(1);
    network.backlogBytes = 65_536;
    return network.join("a");
  }

  public static Stream<byte[]> examples() {
    long session = node().session.id();
    byte[] stream = {0, 0, 0, 1, 'x', 0, 0, 0, 4, 'l', 'o', 'n', 'g', 0, 0, 0, 0};
    var parts =
        Stream.of(11, 0, 7)
            .map(offset -> {
              var part = ByteBuffer.wrap(stream, offset, Math.min(7, stream.length - offset));
              return new Data(
                  Activity.RESTING, 1, session, 3, 0, 0, 17, offset, "b", "c", List.of(part));
            })
            .toList();
    return Stream.of(
        report(session, LossReporter.REPORTS, LinkReport.ANYBODY),
        report(session, LossReporter.INTRODUCTIONS, "a"),
        report(session, LossReporter.INTRODUCTIONS, "other"),
        join(parts),
        join(List.of(new Forward("a", parts.get(1)), new Receipt(Status.ACCEPTED, 1, 2, 3, 4))));
  }

  private static byte[] report(long session, String channel, String receiver) {
    var bytes = new LinkReport(5, "b", "c", 0, receiver).encode(0);
    var message = ByteBuffer.allocate(4 + bytes.length).putInt(bytes.length).put(bytes).flip();
    long end = message.limit();
    var payload = List.of(message);
    return join(
        List.of(new Data(Activity.ACTIVE, 1, session, 4, 0, 0, end, 0, "b", channel, payload)));
  }

  private static byte[] join(List<? extends Frame> frames) {
    var out = ByteBuffer.allocate(1024);
    frames.forEach(frame -> out.put((byte) frame.encode().length).put(frame.encode()));
    return Arrays.copyOf(out.array(), out.position());
  }

  /** Throws if a frame, or the delivery of what it brought, causes an exception. */
  public static void read(byte[] input) {
    var node = node();
    for (int at = 0; at < input.length; at += 1 + (input[at] & 0xff)) {
      int end = Math.min(input.length, at + 1 + (input[at] & 0xff));
      node.session.onPacket(Arrays.copyOfRange(input, at + 1, end), Frame::decode);
    }
    node.stop();
    for (var line : node.logged) {
      if (line.startsWith("ERROR") && !line.contains("malformed channel")) {
        throw new AssertionError(line);
      }
    }
  }
}
