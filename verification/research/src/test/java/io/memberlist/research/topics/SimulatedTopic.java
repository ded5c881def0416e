package io.memberlist.research.topics;

import io.memberlist.channel.Channel;
import io.memberlist.internal.wire.NodeAddress;
import io.memberlist.simulator.SimCluster;
import io.memberlist.simulator.network.LinkConditions;
import io.memberlist.simulator.network.NetworkObserver;
import java.time.Duration;
import java.util.ArrayList;

/** A simulated cluster whose first member publishes on a channel, and what that member sends. */
final class SimulatedTopic implements NetworkObserver {

  /**
   * What it took until all members had some messages and had confirmed them.
   *
   * @param seconds until all had them
   * @param backlog the bytes that waited at the publisher after its last call
   */
  record Cost(double seconds, long packets, long streamWrites, long bytes, long backlog) {}

  private static final Duration LIMIT = Duration.ofMinutes(1);

  private final SimCluster cluster;
  private final Channel publisher;
  private long received;
  private long packets;
  private long streamWrites;
  private long bytes;

  SimulatedTopic(int members, double loss) {
    cluster = SimCluster.of(1).nodes(members).improved().withoutHash().off();
    var channels = new ArrayList<Channel>();
    for (var machine : cluster.nodes()) {
      var node = machine.memberlist(machine.config());
      channels.add(node.channel("benchmark", (sender, message) -> received++));
      node.start();
    }
    publisher = channels.get(0);
    cluster.warm();
    cluster.observe(this);
    cluster.network().conditions(LinkConditions.DEFAULT.withLoss(loss));
    publish(1); // The first message also finds out which members have channels.
  }

  Cost publish(int count) {
    cluster.run(Duration.ofMillis(500));
    received = packets = streamWrites = bytes = 0;
    for (int i = 0; i < count; i++) {
      publisher.send(Topic.message(i));
    }
    long backlog = publisher.backlog();
    var time = cluster.runUntil(() -> received == (long) count * (cluster.size() - 1), LIMIT);
    if (!publisher.flush(LIMIT)) {
      throw cluster.failure("the messages were not confirmed");
    }
    return new Cost(time.toNanos() / 1e9, packets, streamWrites, bytes, backlog);
  }

  @Override
  public void packetSent(long now, int from, NodeAddress to, byte[] buffer, int length) {
    if (from == 0) {
      packets++;
      bytes += length;
    }
  }

  @Override
  public void streamWritten(long now, int from, int to, byte[] written) {
    if (from == 0) {
      streamWrites++;
      bytes += written.length;
    }
  }
}
