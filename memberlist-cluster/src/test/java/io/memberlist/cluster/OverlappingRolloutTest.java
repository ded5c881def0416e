package io.memberlist.cluster;

import static io.memberlist.cluster.CronJobs.SECOND;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.simulator.campaign.Instance;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Rollouts that go on while stopped instances still wait for their jobs, as those of Kubernetes do.
 * {@code -Dcoordinator.campaigns} sets the number of seeds.
 */
@Tag("long")
class OverlappingRolloutTest {

  private static final int MOST_STEPS = 8;

  static LongStream seeds() {
    return CoordinatorCampaignTest.seeds();
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void everyDueTimeRunsOnceAlthoughAllWhoSawItHaveStopped(long seed) {
    int size = 2 + (int) (seed % 3);
    int minMembers = size > 2 && seed % 2 == 0 ? 2 : 1;
    var stage = Stage.of(seed, size, MOST_STEPS, builder -> builder.minMembers(minMembers));
    stage.jobs.jobLength = ofMillis(stage.random.nextInt(300));
    int pace = List.of(200, 1000, 3000).get(stage.random.nextInt(3));
    var stopping = new ArrayList<Instance>();

    int steps = size + stage.random.nextInt(MOST_STEPS - size + 1);
    for (int step = 0; step < steps; step++) {
      var newcomer = stage.launch(size + step);
      stage.until(() -> newcomer.memberlist().numMembers() > 1);
      stage.run(50 + stage.random.nextInt(pace));
      if (step == 0 || stage.random.nextBoolean()) {
        var length = ofMillis(stage.random.nextInt(18_000));
        var job = stage.coordinator(step).call("long", Coordinator.Turn::close);
        job.ifPresent(turn -> stage.cluster.clock().after(length, turn::close));
      }
      stopping.add(stage.line.get(step));
      stage.stopInTheBackground(stage.line.get(step));
      stage.run(stage.random.nextInt(pace));
    }
    stage.until(() -> stopping.stream().allMatch(Instance::exited));

    assertThat(stage.untilActing(steps)).isLessThan(ofSeconds(1));
    stage.run(20_000);
    assertThat(stage.jobs.ranTwice()).isEmpty();
    assertThat(stage.jobs.neverRan(stage.from)).isEmpty();
    assertThat(stage.jobs.reported()).noneMatch(due -> due.second() >= stage.from);
    assertThat(stage.jobs.seen.keySet().stream().map(CronJobs.Due::second))
        .containsAll(LongStream.range(stage.from, stage.jobs.now() / SECOND).boxed().toList());
    assertThat(stage.jobs.longestOverlapNanos).isZero();
  }
}
