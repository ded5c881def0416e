package io.memberlist.sample;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.memberlist.cluster.Ownership;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the first visitor of an application's page finds in the timeline. */
@Tag("long")
@Tag("sockets")
class TimelineTest {

  private static final Duration LONG = Duration.ofSeconds(60);

  @Test
  void shardsThatMovedWhileNoPageWasOpen() {
    try (var first = Sample.start("first")) {
      var orders = ShardController.orders(first.bean(Ownership.class));
      await().atMost(LONG).until(() -> orders.mine().size() == orders.count());

      try (var _ = Sample.start("second", "--memberlist.join.seeds=" + first.address())) {
        awaitEntry(first, "moved from first to second");
      }
      awaitEntry(first, "moved from second to first");
    }
  }

  /** Reads a snapshot, which opens no stream and so is no page. */
  private static void awaitEntry(Sample sample, String text) {
    await()
        .atMost(LONG)
        .untilAsserted(() -> assertThat(sample.get("/state").body()).contains(text));
  }
}
