package io.memberlist.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.memberlist.channel.ChannelHandler;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A test that waits for something in virtual time does not wait for ever. */
@MemberlistCluster(nodes = 1)
class WaitingTest {

  private static CompletableFuture<Boolean> after(VirtualCluster cluster, Duration delay) {
    var due = new CompletableFuture<Boolean>();
    var channel = cluster.node(1).memberlist().channel("timer", ChannelHandler.NONE);
    channel.schedule(delay, () -> due.complete(true));
    return due;
  }

  @Test
  void timePassesWhileTheTestWaits(VirtualCluster cluster) {
    var start = cluster.now();

    CompletableFuture.allOf(after(cluster, Duration.ofMillis(50))).join();

    assertThat(cluster.now().minus(start)).isGreaterThanOrEqualTo(Duration.ofMillis(50));
  }

  @Tag("long")
  @Test
  void aWaitWithinAnEventFailsWithTheReason() {
    var cluster = VirtualCluster.of(1).nodes(1).joined();
    var unused =
        after(cluster, Duration.ofMillis(1))
            .thenRun(() -> {
              try {
                new CountDownLatch(1).await();
              } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
              }
            });

    assertThatThrownBy(
            () -> {
              try (var waiting = cluster.advanceWhileWaiting()) {
                cluster.advance(Duration.ofSeconds(1));
              }
            })
        .hasMessageContaining("Virtual time stands still");
  }
}
