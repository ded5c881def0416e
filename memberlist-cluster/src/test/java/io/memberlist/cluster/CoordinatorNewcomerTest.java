package io.memberlist.cluster;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.AliveDelegate;
import io.memberlist.Config;
import io.memberlist.Memberlist;
import io.memberlist.VetoException;
import io.memberlist.test.VirtualCluster;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** Coordinators that stop or fail while an instance has only just joined. */
class CoordinatorNewcomerTest {

  @Test
  void aHandOverWaitsForANewcomerThatHasAskedButIsNotListedYet() {
    var listed = new AtomicBoolean();
    var admitted = new AtomicBoolean();
    // The first question admits the join, and the later ones decide about the list.
    AliveDelegate delay =
        member -> {
          if (member.name().equals("new") && admitted.getAndSet(true) && !listed.get()) {
            throw new VetoException("not yet");
          }
        };
    try (var cluster = VirtualCluster.of(1).nodes(0).off()) {
      var old = cluster.add(Config.lan().name("old").alive(delay).build()).memberlist();
      var first = Coordinator.builder(old).build();
      old.start();
      cluster.advance(ofSeconds(10));
      var fresh = cluster.add(Config.lan().name("new").build()).memberlist();
      var second = Coordinator.builder(fresh).build();
      fresh.start();
      fresh.join(List.of("old"));
      cluster.advance(ofMillis(100));

      var unused = first.handOver().thenRun(old::shutdown);
      cluster.advance(ofMillis(300));
      assertThat(old.status()).isEqualTo(Memberlist.Status.RUNNING);
      listed.set(true);
      fresh.join(List.of("old"));
      cluster.advance(ofSeconds(1));

      assertThat(second.isCoordinator()).isTrue();
    }
  }

  @Test
  void anInstanceThatStopsWhileStartingRunsWhatItsSuccessorHasNotSeen() {
    var stage = new Stage(1, 2, cluster -> new CronJobs(cluster, (instance, builder) -> builder));
    stage.jobs.inherits = false;
    var first = stage.launch(0);
    stage.run(1200);
    stage.launch(1);
    stage.run(300);

    stage.stopInTheBackground(first);
    stage.run(15_000);

    assertThat(stage.jobs.runs)
        .map(CronJobs.Run::due)
        .containsOnlyOnce(new CronJobs.Due("nightly-1", 1));
  }

  @Test
  void aNewcomerDoesNotRepeatTheRunsOfACoordinatorThatFailedBeforeItWasHeard() {
    var stage = Stage.of(1, 1, builder -> builder);
    var newcomer = stage.launch(1);
    stage.cluster.clock().runUntil(() -> newcomer.memberlist().numMembers() > 1, ofSeconds(1));
    stage.cluster.network().cut(0, 1);
    stage.run(1500);

    stage.deployment.kill(stage.line.get(0));
    stage.cluster.network().heal();
    stage.untilActing(1);
    stage.run(2000);

    assertThat(stage.jobs.ranTwice()).isEmpty();
    assertThat(stage.jobs.warnings()).anyMatch(line -> line.contains("before it was heard"));
  }
}
