package io.memberlist.research.measure;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class LossyBroadcastTest {

  @Tag("long")
  @Test
  void eventsReachAllMembersInSpiteOfThirtyPercentLoss() {
    assertAllAreReached(1, 5);
  }

  @Tag("extended")
  @Test
  void theyDoWithManyMoreSeeds() {
    assertAllAreReached(6, 40);
  }

  private static void assertAllAreReached(long firstSeed, long lastSeed) {
    for (long seed = firstSeed; seed <= lastSeed; seed++) {
      var broadcast = LossyBroadcast.run(seed, 100, 0.3);

      assertThat(broadcast.reached()).as("seed %d", seed).isEqualTo(99);
      assertThat(broadcast.last()).isBetween(Duration.ofMillis(200), Duration.ofSeconds(5));
    }
  }

  @Test
  void whatIsLostAltogetherReachesNobody() {
    var broadcast = LossyBroadcast.run(1, 10, 1);

    assertThat(broadcast.reached()).isZero();
    assertThat(broadcast.complete()).isFalse();
  }
}
