package io.memberlist.simulator.channel;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.metrics.Metric;
import io.memberlist.simulator.SimCluster;
import io.memberlist.simulator.network.LinkConditions;
import io.memberlist.simulator.time.SimRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A sender behind a link of 10 Mbit/s that loses nothing. {@code -Dcampaigns=100} runs more. */
class SlowLinkCampaignTest {
  private static final int BYTES_PER_SECOND = 10_000_000 / 8;
  private static final int MESSAGE_BYTES = 1000;

  static LongStream seeds() {
    return LongStream.rangeClosed(1, Integer.getInteger("campaigns", 3));
  }

  private static ChannelCluster cluster(long seed, int receivers) {
    var cluster = new ChannelCluster(SimCluster.of(seed).nodes(1 + receivers).withoutHash());
    var network = cluster.sim.network();
    network.bandwidth(0, 8L * BYTES_PER_SECOND);
    if (seed % 2 == 0) {
      network.conditions(LinkConditions.DEFAULT.withDelay(ofMillis(25), ofMillis(26)));
    }
    return cluster;
  }

  private static long sent(ChannelCluster cluster) {
    var sender = cluster.sim.node(0);
    return sender.count(Metric.UDP_SENT) + sender.count(Metric.TCP_SENT);
  }

  private static void assertSentOnce(ChannelCluster cluster, long sentBefore) {
    double needed = (double) cluster.ledger.deliveries() * MESSAGE_BYTES;
    assertThat((sent(cluster) - sentBefore) / needed).isBetween(1.0, 1.15);
    cluster.check();
    assertThat(cluster.ledger.gaps()).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void burstsAreSentOnce(long seed) {
    var random = new SimRandom(seed, -8);
    var cluster = cluster(seed, 1 + random.nextInt(4));
    long before = sent(cluster);

    for (int burst = 0; burst < 2; burst++) {
      cluster.deliver(20, MESSAGE_BYTES);
      cluster.deliver(500 + random.nextInt(2000), MESSAGE_BYTES);
    }

    assertSentOnce(cluster, before);
  }

  @ParameterizedTest
  @CsvSource({"1, 2, 1", "2, 3, 1", "2, 1, 1", "2, 1, 10", "2, 3, 10", "2, 1, 100", "2, 3, 100"})
  void halfTheLinksLoadDoesNotFillIt(long seed, int receivers, int stepsPerSecond) {
    var cluster = cluster(seed, receivers);
    long before = sent(cluster);
    int perStep = BYTES_PER_SECOND / 2 / MESSAGE_BYTES / receivers / stepsPerSecond;

    for (int step = 0; step < 6 * stepsPerSecond; step++) {
      cluster.publish(perStep, MESSAGE_BYTES);
      cluster.sim.run(ofSeconds(1).dividedBy(stepsPerSecond));
    }
    cluster.sim.run(ofMillis(500));

    assertThat(cluster.ledger.deliveries()).isEqualTo(6L * stepsPerSecond * perStep * receivers);
    assertSentOnce(cluster, before);
  }

  @Test
  void packetsTakeOverAtOnceFromAStreamThatNeverConnects() {
    var cluster = cluster(1, 3);
    cluster.deliver(2000, MESSAGE_BYTES);
    cluster.sim.network().conditions(LinkConditions.DEFAULT.withStreamLoss(1));

    assertThat(cluster.deliver(20, MESSAGE_BYTES)).isLessThan(ofMillis(500));
  }
}
