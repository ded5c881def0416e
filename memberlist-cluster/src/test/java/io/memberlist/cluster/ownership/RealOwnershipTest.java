package io.memberlist.cluster.ownership;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.memberlist.cluster.Ownership;
import io.memberlist.test.RealCluster;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What only real threads can show. */
@Tag("sockets")
class RealOwnershipTest {

  @Test
  void isMineAllocatesNothing() {
    try (var cluster = RealCluster.ofNodes(1).joined();
        var ownership =
            Ownership.builder(cluster.node(1).memberlist(), "shop")
                .takeoverDelay(Duration.ZERO)
                .build()) {
      ownership.setReady(true);
      cluster.awaitUntil(() -> ownership.isMine("tenant"), ofSeconds(30));
      var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();

      long before = threads.getCurrentThreadAllocatedBytes();
      for (int call = 0; call < 100_000; call++) {
        ownership.isMine("tenant");
      }

      assertThat(threads.getCurrentThreadAllocatedBytes() - before)
          .as("bytes in 100,000 calls, where one object takes 16")
          .isLessThan(10_000);
    }
  }

  @Test
  void aListenerThatBlocksDoesNotHoldUpATakeover() {
    var gate = new Semaphore(0);
    try (var cluster = RealCluster.ofNodes(1).joined();
        var ownership =
            Ownership.builder(cluster.node(1).memberlist(), "shop")
                .takeoverDelay(Duration.ZERO)
                .listener(change -> gate.acquireUninterruptibly())
                .build()) {
      ownership.setReady(true);
      cluster.awaitUntil(gate::hasQueuedThreads, ofSeconds(30));
      try {
        ownership.setReady(false);
        ownership.setReady(true);

        cluster.awaitUntil(() -> ownership.isMine("tenant"), ofSeconds(30));
      } finally {
        gate.release(100);
      }
    }
  }
}
