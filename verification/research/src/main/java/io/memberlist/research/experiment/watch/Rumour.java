package io.memberlist.research.experiment.watch;

import io.memberlist.internal.wire.Alive;
import io.memberlist.internal.wire.Message;
import io.memberlist.internal.wire.NodeAddress;
import io.memberlist.internal.wire.User;
import io.memberlist.research.experiment.Clusters;
import io.memberlist.simulator.SimCluster;
import io.memberlist.simulator.network.NetworkObserver;
import io.memberlist.simulator.node.SimNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;

/** Measures how fast one gossip message reaches all nodes, and how many copies are sent. */
public final class Rumour implements NetworkObserver {

  private static final Duration STEP = Duration.ofMillis(10);

  private final PacketReader reader = new PacketReader();
  private final SimCluster cluster;
  private final Predicate<Message> isIt;
  private final long start;
  private final int holders;
  private final List<SimNode> left;
  private final List<Double> reached = new ArrayList<>();
  private final int[] sent;
  private long received;

  private Rumour(SimCluster cluster, Predicate<Message> isIt) {
    this.cluster = cluster;
    this.isIt = isIt;
    start = cluster.clock().now();
    left = new ArrayList<>(cluster.running());
    holders = left.size();
    sent = new int[cluster.size()];
  }

  /** Starts tracking the alive messages about a node that have at least the given incarnation. */
  public static Rumour alive(SimCluster cluster, SimNode about, int incarnation) {
    var rumour =
        new Rumour(
            cluster,
            message ->
                message instanceof Alive alive
                    && alive.node().equals(about.name())
                    && alive.incarnation() >= incarnation);
    cluster.observe(rumour);
    return rumour;
  }

  /** Starts timing a rumour without counting its copies. */
  public static Rumour uncounted(SimCluster cluster) {
    return new Rumour(cluster, message -> false);
  }

  /** Starts tracking the user messages with the given payload length. */
  public static Rumour user(SimCluster cluster, int length) {
    var rumour =
        new Rumour(
            cluster, message -> message instanceof User user && user.payload().length == length);
    cluster.observe(rumour);
    return rumour;
  }

  /**
   * Runs the cluster until every running node has the rumour, as tested by {@code holds} every 10
   * ms, or until the limit has passed.
   */
  public void spread(Predicate<SimNode> holds, Duration limit) {
    look(holds);
    while (!left.isEmpty() && cluster.clock().now() - start < limit.toNanos()) {
      cluster.run(STEP);
      look(holds);
    }
  }

  private void look(Predicate<SimNode> holds) {
    double now = Clusters.seconds(start, cluster.clock().now());
    left.removeIf(node -> {
      boolean has = !node.running() || holds.test(node);
      if (has) {
        reached.add(now);
      }
      return has;
    });
  }

  /** Returns whether the rumour has reached every running node. */
  public boolean complete() {
    return left.isEmpty();
  }

  /**
   * Returns the seconds until the given percentage of running nodes had the rumour, or NaN if it
   * reached fewer. Nodes that stop meanwhile count as reached.
   */
  public double time(double percent) {
    int wanted = (int) Math.ceil(percent / 100 * holders);
    return wanted > reached.size() ? Double.NaN : reached.get(wanted - 1);
  }

  /** Returns the most copies that any one node sent. */
  public int mostSent() {
    return Arrays.stream(sent).max().orElse(0);
  }

  public double sentPerNode() {
    return (double) Arrays.stream(sent).sum() / holders;
  }

  public double receivedPerNode() {
    return (double) received / holders;
  }

  @Override
  public void packetSent(long now, int from, NodeAddress to, byte[] buffer, int length) {
    if (PacketReader.mayContainGossip(buffer)) {
      reader.read(buffer, length, message -> sent[from] += isIt.test(message) ? 1 : 0);
    }
  }

  @Override
  public void packetDelivered(long now, int from, int to, byte[] packet) {
    if (PacketReader.mayContainGossip(packet)) {
      reader.read(packet, packet.length, message -> received += isIt.test(message) ? 1 : 0);
    }
  }
}
