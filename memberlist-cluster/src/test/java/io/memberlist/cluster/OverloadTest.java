package io.memberlist.cluster;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A cluster that was short of CPU calms down. {@code -Doverload.seeds} sets the number of seeds,
 * {@code -Dmembers} the size, and {@code -Doverload.share} the multiple of the usual need.
 */
@Tag("extended")
class OverloadTest {

  private static final int MEMBERS = Integer.getInteger("members", 30);
  private static final int SHARE = Integer.getInteger("overload.share", 6);
  private static final Duration LIMIT = ofSeconds(Integer.getInteger("overload.seconds", 30));

  /** How long the evictions may take to arrive once the cluster is calm. */
  private static final Duration CATCH_UP = ofSeconds(Integer.getInteger("overload.catchUp", 5));

  static LongStream seeds() {
    return LongStream.rangeClosed(1, Long.getLong("overload.seeds", 2));
  }

  /** With odd seeds the instances share a quota, and with even ones each has its own. */
  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void aStarvedClusterCalmsDownAndLosesNothingWithoutNotice(long seed) {
    recover(seed, MEMBERS, SHARE, LIMIT, CATCH_UP);
  }

  /** With so little to spare, the first transmissions alone would keep the queues full. */
  @Test
  void twiceTheUsualCpuEndsTheOverloadOfThirty() {
    recover(1, 30, 2, ofSeconds(60), ofSeconds(20));
  }

  private static void recover(long seed, int members, int share, Duration limit, Duration catchUp) {
    var shop = new StarvedCluster(seed, members, seed % 2 == 1);
    long from = shop.now() / CronJobs.SECOND;

    shop.starve(20);
    shop.allow(share);
    var calmAfter = shop.untilCalm(limit);

    System.out.printf(
        "overload, %d members, %d times %.1f millicores, seed %d: calm after %s%n",
        members,
        share,
        shop.usual.millicores(),
        seed,
        calmAfter.map(time -> time.toSeconds() + " s").orElse("more than the limit"));
    assertThat(calmAfter).as("seed %d: %s", seed, shop.samples).isPresent();
    shop.evicting = false;
    shop.cluster.run(catchUp);
    assertThat(shop.caches.values())
        .as("stale entries, seed %d", seed)
        .allMatch(instance -> instance.cached.isEmpty());
    assertThat(shop.neverRan(from)).as("skipped runs, seed %d", seed).isSubsetOf(shop.reported());
    assertThat(shop.ownerships.values())
        .as("owners, seed %d", seed)
        .allMatch(ownership -> ownership.instances().size() == members)
        .filteredOn(ownership -> ownership.isMine("tenant"))
        .hasSize(1);
  }
}
