package io.memberlist.research.experiment.watch;

import io.memberlist.internal.wire.NodeAddress;
import io.memberlist.simulator.SimCluster;
import io.memberlist.simulator.network.NetworkObserver;
import java.util.Arrays;

/**
 * Measures the packets and stream bytes that nodes send and receive. Byte counts exclude UDP and IP
 * headers, except in the per-second samples.
 */
public final class TrafficWatch implements NetworkObserver {

  /** The combined size of the UDP and IPv4 headers, in bytes. */
  public static final int HEADERS = 28;

  private static final int TYPES = 16;
  private static final int SECOND = 1_000_000_000;

  private final SimCluster cluster;
  private final long start;
  private final long[] sentPackets;
  private final long[] sentBytes;
  private final long[] types = new long[TYPES];
  private final int[][] sentPerSecond;
  private final int[][] receivedPerSecond;
  private long receivedPackets;
  private long receivedBytes;
  private long streamBytes;
  private int largest;

  private TrafficWatch(SimCluster cluster, int seconds) {
    this.cluster = cluster;
    start = cluster.clock().now();
    sentPackets = new long[cluster.size()];
    sentBytes = new long[cluster.size()];
    sentPerSecond = new int[seconds][cluster.size()];
    receivedPerSecond = new int[seconds][cluster.size()];
  }

  public static TrafficWatch of(SimCluster cluster) {
    return perSecond(cluster, 0);
  }

  /**
   * Starts measuring, and also keeps per-second byte counts for the first {@code seconds} seconds.
   */
  public static TrafficWatch perSecond(SimCluster cluster, int seconds) {
    var traffic = new TrafficWatch(cluster, seconds);
    cluster.observe(traffic);
    return traffic;
  }

  private double perNodeAndSecond(long amount) {
    return (double) amount / cluster.size() / ((cluster.clock().now() - start) / 1e9);
  }

  /** Returns the packets sent per node per second. */
  public double messages() {
    return perNodeAndSecond(Arrays.stream(sentPackets).sum());
  }

  /** Returns the packets received per node per second. */
  public double received() {
    return perNodeAndSecond(receivedPackets);
  }

  /** Returns the packet bytes sent per node per second. */
  public double bytes() {
    return perNodeAndSecond(Arrays.stream(sentBytes).sum());
  }

  /** Returns the packet bytes received per node per second. */
  public double bytesReceived() {
    return perNodeAndSecond(receivedBytes);
  }

  /** Returns the stream bytes sent plus received, per node per second. */
  public double streamBytes() {
    return perNodeAndSecond(2 * streamBytes);
  }

  /** Returns the total number of packets sent. */
  public long totalMessages() {
    return Arrays.stream(sentPackets).sum();
  }

  public long totalBytes() {
    return Arrays.stream(sentBytes).sum();
  }

  /** Returns the size of the largest packet sent, in bytes. */
  public int largest() {
    return largest;
  }

  /** Returns the messages of the given type sent per node per second. */
  public double ofType(int type) {
    return perNodeAndSecond(types[type]);
  }

  /** Returns the standard deviation of the nodes' sent packet counts, divided by their mean. */
  public double deviation() {
    double mean = Arrays.stream(sentPackets).average().orElse(0);
    double squares =
        Arrays.stream(sentPackets).mapToDouble(value -> (value - mean) * (value - mean)).sum();
    return Math.sqrt(squares / sentPackets.length) / mean;
  }

  /**
   * Returns the packet bytes sent, with headers: one value per running node and second, for the
   * first {@code seconds} seconds.
   */
  public double[] sentSamples(int seconds) {
    return samples(sentPerSecond, seconds);
  }

  /** Like {@link #sentSamples}, but for received packets. */
  public double[] receivedSamples(int seconds) {
    return samples(receivedPerSecond, seconds);
  }

  private double[] samples(int[][] perSecond, int seconds) {
    return cluster.running().stream()
        .flatMap(
            node -> Arrays.stream(perSecond).limit(seconds).map(second -> second[node.number()]))
        .mapToDouble(Integer::doubleValue)
        .toArray();
  }

  @Override
  public void packetSent(long now, int from, NodeAddress to, byte[] buffer, int length) {
    sentPackets[from]++;
    sentBytes[from] += length;
    largest = Math.max(largest, length);
    PacketReader.types(buffer, type -> types[type % TYPES]++);
    add(sentPerSecond, now, from, length);
  }

  @Override
  public void packetDelivered(long now, int from, int to, byte[] packet) {
    receivedPackets++;
    receivedBytes += packet.length;
    add(receivedPerSecond, now, to, packet.length);
  }

  private void add(int[][] perSecond, long now, int node, int length) {
    int second = (int) ((now - start) / SECOND);
    if (second < perSecond.length) {
      perSecond[second][node] += length + HEADERS;
    }
  }

  @Override
  public void streamWritten(long now, int from, int to, byte[] bytes) {
    streamBytes += bytes.length;
  }
}
