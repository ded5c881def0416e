package io.memberlist.cluster;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A cluster that was short of CPU calms down. {@code -Doverload.seeds} sets the number of seeds,
 * {@code -Dmembers} the size, and {@code -Doverload.share} the multiple of the usual need.
 */
@Tag("long")
class OverloadTest {

  private static final int MEMBERS = Integer.getInteger("members", 30);
  private static final int SHARE = Integer.getInteger("overload.share", 6);
  private static final Duration LIMIT = ofSeconds(Integer.getInteger("overload.seconds", 30));

  static LongStream seeds() {
    return LongStream.rangeClosed(1, Long.getLong("overload.seeds", 2));
  }

  /** With odd seeds the instances share a quota, and with even ones each has its own. */
  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void aStarvedClusterCalmsDownAndLosesNothingWithoutNotice(long seed) {
    var shop = new StarvedCluster(seed, MEMBERS, seed % 2 == 1);
    long from = shop.now() / CronJobs.SECOND;

    shop.starve(20);
    shop.allow(SHARE);
    var calmAfter = shop.untilCalm(LIMIT);

    System.out.printf(
        "overload, %d members, %d times %.1f millicores, seed %d: calm after %s%n",
        MEMBERS,
        SHARE,
        shop.usual.millicores(),
        seed,
        calmAfter.map(time -> time.toSeconds() + " s").orElse("more than the limit"));
    assertThat(calmAfter).as("seed %d: %s", seed, shop.samples).isPresent();
    shop.evicting = false;
    shop.cluster.run(ofSeconds(5));
    assertThat(shop.caches.values())
        .as("stale entries, seed %d", seed)
        .allMatch(instance -> instance.cached.isEmpty());
    assertThat(shop.neverRan(from)).as("skipped runs, seed %d", seed).isSubsetOf(shop.reported());
    assertThat(shop.ownerships.values())
        .as("owners, seed %d", seed)
        .allMatch(ownership -> ownership.instances().size() == MEMBERS)
        .filteredOn(ownership -> ownership.isMine("tenant"))
        .hasSize(1);
  }
}
