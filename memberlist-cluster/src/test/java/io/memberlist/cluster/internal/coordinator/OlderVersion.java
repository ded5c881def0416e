package io.memberlist.cluster.internal.coordinator;

import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.channel.Channel;
import io.memberlist.channel.ChannelHandler;
import io.memberlist.cluster.internal.coordinator.CoordinatorMessage.Status;
import java.util.List;

/** An instance that is last in line, and whose status tells of neither jobs nor readiness. */
public record OlderVersion(Memberlist node, Channel channel) implements ChannelHandler {

  /** Opens the coordinator's channel, and greets the others. */
  public static void joinElection(Memberlist node) {
    Channel.open(node, Election.CHANNEL, channel -> new OlderVersion(node, channel))
        .channel
        .send(status(0, ""));
  }

  @Override
  public void received(String sender, byte[] message) {
    if (CoordinatorMessage.decode(message).orElse(null) instanceof Status status
        && status.question() != 0) {
      channel.send(
          sender, status(status.question(), node.node(sender).map(Node::addressText).orElse("")));
    }
  }

  private static byte[] status(long answer, String listedAs) {
    return new Status(
            1,
            1L << 50,
            0,
            Role.WAITING,
            false,
            0,
            answer,
            0,
            listedAs,
            List.of(),
            false,
            List.of())
        .encode();
  }
}
