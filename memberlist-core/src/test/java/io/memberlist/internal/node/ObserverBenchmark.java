package io.memberlist.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Config;
import io.memberlist.TrafficObserver;
import io.memberlist.metrics.Metric;
import io.memberlist.transport.Address;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/**
 * Measures what a traffic observer adds to the cost of a packet. Packets are encoded and handed to
 * a place that drops them; {@code docs/dev/measuring.md} has the command.
 */
class ObserverBenchmark {

  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
  private static final int PACKETS = 200_000;
  private static final int ROUNDS = 31;
  private static final int WARM_UP = 10;
  private static final int SLACK = 3;

  private final Measurements measurements = new Measurements(null);
  private final PacketSender sender =
      new LocalNode(new TestRuntime(), Config.lan().name("a").build(), null, measurements).sender;
  private final Address to = new Address(new InetSocketAddress("127.0.0.1", 7946), "b");
  private final byte[] news = new byte[60];

  @Test
  void aPacketNobodyWatchesCostsNothingThatCouldBeMeasured() throws IOException {
    news[0] = 4; // alive
    var unset = new double[ROUNDS];
    var noop = new double[ROUNDS];
    var alone = new double[ROUNDS];
    for (int round = 0; round < ROUNDS; round++) {
      measurements.observe(null);
      unset[round] = send();
      alone[round] = ask();
      measurements.observe(new TrafficObserver() {});
      noop[round] = send();
    }

    double packet = median(unset);
    double branch = median(alone);
    double watched = median(noop);
    System.out.printf(
        Locale.ROOT,
        "A packet: %.0f ns; of these for asking whether somebody watches: %.2f ns (%.2f %%);"
            + " with an observer that does nothing: %.0f ns (x %.3f)%n",
        packet,
        branch,
        100 * branch / packet,
        watched,
        watched / packet);
    assertThat(branch / packet).isLessThan(SLACK * 0.01);
    assertThat(watched / packet).isLessThan(1 + SLACK * 0.1);
  }

  /** CPU time of one packet, nanoseconds. */
  private double send() throws IOException {
    var messages = List.of(news);
    long begin = THREADS.getCurrentThreadCpuTime();
    for (int i = 0; i < PACKETS; i++) {
      sender.send(to, messages, true, Metric.MESSAGES_SENT_GOSSIP);
    }
    return (THREADS.getCurrentThreadCpuTime() - begin) / (double) PACKETS;
  }

  /** CPU time of the question alone. */
  private double ask() {
    int packets = 100 * PACKETS;
    long begin = THREADS.getCurrentThreadCpuTime();
    for (int i = 0; i < packets; i++) {
      measurements.packetSent(Metric.MESSAGES_SENT_GOSSIP, news, to, i);
    }
    return (THREADS.getCurrentThreadCpuTime() - begin) / (double) packets;
  }

  private static double median(double[] rounds) {
    var sorted = Arrays.copyOfRange(rounds, WARM_UP, rounds.length);
    Arrays.sort(sorted);
    return sorted[sorted.length / 2];
  }
}
