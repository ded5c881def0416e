package io.memberlist.research.load;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.metrics.Metric;
import io.memberlist.simulator.node.SimNode;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The gates for CPU limits and cuts. {@code -Dload.millicores} sets the limit of the rollout, and
 * {@code -Dload.seeds} the number of seeds.
 */
@Tag("long")
class LoadTest {

  private static final int SIZE = 30;

  /** The packets that the cut costs if every member asks every other whether it has restarted. */
  private static final int PACKETS_WITH_QUESTIONS = 40_220;

  static LongStream fewSeeds() {
    return LongStream.rangeClosed(1, Long.getLong("load.seeds", 3));
  }

  static LongStream manySeeds() {
    return LongStream.rangeClosed(1, Long.getLong("load.seeds", 20));
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("fewSeeds")
  void aRolloutUnderACpuLimitClearsNothing(long seed) {
    var fleet = new Fleet(seed);
    fleet.millicores = Integer.getInteger("load.millicores", 250);
    fleet.publishing = true;
    fleet.grow(SIZE);

    fleet.rollOut(SIZE / 4);

    System.out.printf(
        "load, rollout with %d millicores, seed %d: %d clears and notices%n",
        fleet.millicores, seed, fleet.losses.size());
    assertThat(fleet.losses).as("seed %d", seed).isEmpty();
    assertThat(fleet.failures).as("seed %d", seed).isEmpty();
    assertNothingStaysStale(fleet, 1);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("manySeeds")
  void halfAsMuchAgainAsTheirNeedEndsAnOverload(long seed) {
    var fleet = new Fleet(seed);
    var quota = fleet.sharedQuota;
    fleet.grow(SIZE);
    var before = quota.used();
    fleet.cluster.run(ofSeconds(10));
    double need = quota.used().minus(before).toNanos() / 1e7;
    quota.limit(need / 3);
    fleet.cluster.run(ofSeconds(20));

    quota.limit(need * 1.5);
    var vanished = fleet.serving().get(17);
    vanished.vanish();
    int lastListed = 0;
    int lastDisturbed = 0;
    for (int second = 1; second <= 65; second++) {
      fleet.cluster.run(ofSeconds(1));
      lastListed = isListed(vanished, fleet) ? second : lastListed;
      lastDisturbed = isCalm(fleet) ? lastDisturbed : second;
    }

    fleet.failures.removeIf(vanished.name::equals);
    System.out.printf(
        "load, overload, seed %d: calm after %d s, dropped after %d s, %d false failures%n",
        seed, lastDisturbed + 1, lastListed + 1, fleet.failures.size());
    assertThat(lastDisturbed).as("last second of unrest, seed %d", seed).isLessThan(60);
    assertThat(lastListed).as("last second with the vanished pod, seed %d", seed).isLessThan(45);
    assertNothingStaysStale(fleet, 10);
  }

  private static boolean isListed(Pod pod, Fleet fleet) {
    return fleet.serving().stream()
        .flatMap(each -> each.node.members().stream())
        .anyMatch(member -> member.name().equals(pod.name));
  }

  /** Whether all pods list each other, and the job has run for four of the last five seconds. */
  private static boolean isCalm(Fleet fleet) {
    var pods = fleet.serving();
    return pods.stream().allMatch(pod -> pod.node.numMembers() == pods.size())
        && fleet.runs.subSet(fleet.second() - 5, fleet.second()).size() >= 4;
  }

  private static void assertNothingStaysStale(Fleet fleet, int seconds) {
    fleet.evicting = false;
    fleet.cluster.run(ofSeconds(seconds));
    assertThat(fleet.serving())
        .as("stale entries, seed %d", fleet.cluster.seed())
        .allSatisfy(pod -> assertThat(pod.stale).isEmpty());
  }

  @Test
  void aCutAsksNoMemberWhoseTagsShowARestart() {
    var fleet = new Fleet(1);
    fleet.coordinating = false;
    fleet.evicting = false;
    fleet.grow(100);
    for (var pod : fleet.serving()) {
      pod.evict("row");
      fleet.cluster.run(ofMillis(20));
    }
    fleet.cluster.run(ofSeconds(10));
    long before = packets(fleet);

    var machines = fleet.cluster.nodes().stream().map(SimNode::number).toList();
    fleet.cluster.network().partition(machines.subList(0, 33), machines.subList(33, 100));
    fleet.cluster.run(ofSeconds(4));
    fleet.cluster.network().heal();
    fleet.cluster.run(ofSeconds(10));

    long packets = packets(fleet) - before;
    System.out.printf("load, cut of a third of 100: %d packets%n", packets);
    assertThat(packets).isLessThanOrEqualTo(PACKETS_WITH_QUESTIONS / 2);
    assertThat(fleet.serving()).allMatch(pod -> pod.node.numMembers() == 100);
  }

  private static long packets(Fleet fleet) {
    return Stream.of(
            Metric.MESSAGES_SENT_PROBE,
            Metric.MESSAGES_SENT_GOSSIP,
            Metric.MESSAGES_SENT_APPLICATION)
        .mapToLong(kind -> fleet.cluster.nodes().stream().mapToLong(it -> it.count(kind)).sum())
        .sum();
  }
}
