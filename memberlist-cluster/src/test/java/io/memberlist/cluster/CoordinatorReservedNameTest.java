package io.memberlist.cluster;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Config;
import io.memberlist.Node;
import io.memberlist.cluster.CoordinatorFaultsTest.Seeded;
import io.memberlist.simulator.SimCluster;
import io.memberlist.simulator.campaign.Instance;
import java.util.List;

/** One instance keeps the coordinator's name reserved for the address of its killed predecessor. */
class CoordinatorReservedNameTest {

  /** The first instance keeps the names of the dead for longer than the others do. */
  private static final class OnlyTheFourthIsReady extends CronJobs {
    OnlyTheFourthIsReady(SimCluster cluster) {
      super(cluster, (instance, builder) -> builder.ready(() -> instance.id() == 3));
    }

    @Override
    public void configure(Instance instance, Config.Builder config) {
      config.gossipToTheDeadTime(ofSeconds(instance.id() == 0 ? 90 : 5));
    }
  }

  private static boolean lists(Instance one, Instance other) {
    return one.memberlist().members().stream().map(Node::name).anyMatch(other.name()::equals);
  }

  /**
   * The first instance sees the two others die, and sleeps through their return. The third confirms
   * both of the others. Returns the second, 10 s after the pause, when the first could have stepped
   * up. With this settle time, that is long after the second has greeted it.
   */
  private static Instance moveDuringAPause(Stage stage) {
    var paused = stage.line.get(0);
    var second = stage.line.get(1).machine();
    stage.deployment.kill(stage.line.get(1));
    stage.deployment.kill(stage.line.get(2));
    stage.until(() -> paused.memberlist().members().size() == 1);
    paused.machine().pause(ofSeconds(12));
    second.move(stage.cluster.newAddress());
    var moved = stage.launch(second.number());
    stage.run(200);
    stage.launch(stage.line.get(2).machine().number());
    stage.run(22_000);
    assertThat(lists(paused, moved)).isFalse();
    return moved;
  }

  private static Stage withAMajority(long seed) {
    return Stage.of(seed, 3, builder -> builder.minMembers(2).settleTime(ofSeconds(7)));
  }

  @Seeded
  void theFirstInLineWaitsUntilItListsTheCoordinator(long seed) {
    var stage = withAMajority(seed);
    var moved = moveDuringAPause(stage);
    assertThat(stage.jobs.acting()).containsExactly(moved);

    stage.cluster.awaitConverged(ofSeconds(90));
    stage.run(3000);

    assertThat(stage.jobs.acting()).containsExactly(stage.line.get(0));
    assertThat(stage.jobs.longestOverlapNanos).isZero();
    assertThat(stage.jobs.ranTwice()).isEmpty();
  }

  @Seeded
  void theFirstInLineTakesOverFromAnUnlistedCoordinatorThatCrashes(long seed) {
    var stage = withAMajority(seed);

    stage.deployment.powerOff(moveDuringAPause(stage));

    assertThat(stage.untilActing(0)).isLessThan(ofSeconds(6));
    assertThat(stage.jobs.longestOverlapNanos).isZero();
  }

  /** Readiness puts the moved one first in line, and a partition gives each side a coordinator. */
  @Seeded
  void aCoordinatorGivesWayToOneThatDoesNotListItEvenIfItIsAhead(long seed) {
    var stage = new Stage(seed, 3, OnlyTheFourthIsReady::new);
    var unready = stage.launch(0);
    stage.run(200);
    var killed = stage.launch(1);
    stage.launch(2);
    stage.untilActing(0);
    stage.deployment.kill(killed);
    stage.until(() -> !lists(unready, killed));
    stage.cluster.network().isolate(0);
    killed.machine().move(stage.cluster.newAddress());
    var moved = stage.launch(1);
    stage.until(() -> stage.jobs.acting().equals(List.of(unready, moved)));

    stage.cluster.network().heal();
    stage.until(() -> stage.jobs.acting().size() == 1);

    assertThat(lists(unready, moved)).isFalse();
    assertThat(stage.jobs.acting()).containsExactly(unready);
    stage.untilActing(3);
  }
}
