package io.memberlist.research.measure;

import io.memberlist.simulator.SimCluster;
import java.lang.management.ManagementFactory;
import java.time.Duration;

/**
 * The simulator's speed for a converged cluster, including real packet encoding and decoding.
 *
 * @param nodes the cluster size
 * @param packets the number of packets delivered
 * @param bytes their total payload size
 * @param cpuNanos the CPU time of the simulating thread
 * @param simulated the virtual time that passed
 */
public record Speed(int nodes, long packets, long bytes, long cpuNanos, Duration simulated) {

  private static final Duration CALM = Duration.ofSeconds(10);

  /**
   * Measures an idle cluster, which sends only pings and acks, after warming up for {@code time}
   * plus 10 s.
   *
   * @param compress whether compression is tried for each packet
   */
  public static Speed idle(int nodes, Duration time, boolean compress) {
    return of(cluster(nodes, compress, false), time);
  }

  /**
   * Measures a cluster in which every node announces new metadata every five seconds. In a large
   * cluster, this fills the gossip packets.
   *
   * @param compress whether compression is tried for each packet
   */
  public static Speed busy(int nodes, Duration time, boolean compress) {
    var cluster = cluster(nodes, compress, true);
    cluster.nodes().forEach(node -> new Reannouncements(cluster, node).begin());
    return of(cluster, time);
  }

  private static SimCluster cluster(int nodes, boolean compress, boolean metadata) {
    return SimCluster.of(1)
        .nodes(nodes)
        .withoutHash()
        .config(c -> c.enableCompression(compress).pushPullInterval(Duration.ZERO))
        .config(c -> metadata ? c.delegate(new ChangingMetadata()) : c)
        .warm();
  }

  private static Speed of(SimCluster cluster, Duration time) {
    var traffic = new PacketCount();
    cluster.observe(traffic);
    cluster.run(CALM);
    cluster.run(time);
    traffic.reset();
    long cpu = threadNanos();
    cluster.run(time);
    return new Speed(cluster.size(), traffic.packets(), traffic.bytes(), threadNanos() - cpu, time);
  }

  private static long threadNanos() {
    return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
  }

  /** Returns the packets delivered per second of CPU time. */
  public double packetsPerSecond() {
    return packets * 1e9 / Math.max(1, cpuNanos);
  }

  /** Returns the mean payload size in bytes. */
  public double meanBytes() {
    return (double) bytes / Math.max(1, packets);
  }

  /** Returns the virtual seconds simulated per second of CPU time. */
  public double timesRealTime() {
    return (double) simulated.toNanos() / Math.max(1, cpuNanos);
  }
}
