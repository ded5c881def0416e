package io.memberlist.test;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.memberlist.metrics.Metric;
import java.lang.management.ManagementFactory;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Fails if a cost that does not depend on the machine grows by more than a tenth. Allocations
 * include the virtual network's. They repeat exactly, because the tests of this module run without
 * the optimizing compiler.
 */
class CostTest {

  private static final int MEMBERS = 8;
  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

  private final VirtualCluster cluster =
      VirtualCluster.of(1)
          .nodes(MEMBERS)
          .configure((name, config) -> config.withImprovements())
          .joined();

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void packetsOfAnIdleSecond() {
    assertAtMost(
        2.03, idle(() -> count(Metric.MESSAGES_SENT_PROBE) + count(Metric.MESSAGES_SENT_GOSSIP)));
  }

  @Test
  void bytesSentInAnIdleSecond() {
    assertAtMost(111, idle(() -> count(Metric.UDP_SENT) + count(Metric.TCP_SENT)));
  }

  @Test
  void bytesAllocatedInAnIdleSecond() {
    assertAtMost(7_800, idle(THREADS::getCurrentThreadAllocatedBytes));
  }

  @Test
  void bytesAllocatedForAMessage() {
    var receiver = cluster.node(2).memberlist().localNode();
    assertAtMost(
        4_150,
        allocated(() -> cluster.node(1).memberlist().sendBestEffort(receiver, new byte[100])));
  }

  @Test
  void bytesAllocatedForAPushPull() {
    assertAtMost(80_500, allocated(cluster.node(1).memberlist()::sync));
  }

  private static void assertAtMost(double recorded, double actual) {
    assertThat(actual)
        .as("if this cost is intended, record it here")
        .isPositive()
        .isLessThanOrEqualTo(1.1 * recorded);
  }

  private long count(Metric metric) {
    return cluster.nodes().stream()
        .mapToLong(node -> node.memberlist().statistics().get(metric))
        .sum();
  }

  /** Returns the growth per member and second, over two renewals of the standing connections. */
  private double idle(LongSupplier counter) {
    return growth(counter, () -> cluster.advance(ofSeconds(360))) / 360 / MEMBERS;
  }

  private double allocated(Runnable operation) {
    Runnable often =
        () -> {
          for (int i = 0; i < 200; i++) {
            operation.run();
          }
          cluster.advance(ofSeconds(1));
        };
    cluster.advance(ofSeconds(10));
    return growth(THREADS::getCurrentThreadAllocatedBytes, often) / 200;
  }

  /** The first run loads classes and lets the cluster settle. */
  private static double growth(LongSupplier counter, Runnable work) {
    work.run();
    long before = counter.getAsLong();
    work.run();
    return counter.getAsLong() - before;
  }
}
