package io.memberlist.cluster;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.test.VirtualCluster;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Due times that are reported out of order, left out, or passed on to one without the job. */
class UnusualDueTimesTest {

  private final VirtualCluster cluster = VirtualCluster.of(1).nodes(2).joined();
  private final List<Long> ran = new ArrayList<>();
  private final Coordinator first = Coordinator.builder(cluster.node(1).memberlist()).build();
  private final Coordinator second =
      Coordinator.builder(cluster.node(2).memberlist()).missed(Runnable::run, this::missed).build();

  UnusualDueTimesTest() {
    cluster.advance(ofSeconds(6));
  }

  private void missed(String job, Instant due) {
    if (due.getEpochSecond() != 13) {
      report(second, due.getEpochSecond());
    }
  }

  private void report(Coordinator to, long... seconds) {
    for (long each : seconds) {
      to.runOnce("job", Instant.ofEpochSecond(each), Runnable::run, () -> ran.add(each));
      cluster.advance(ofMillis(100));
    }
  }

  private Coordinator.Turn holdUpAHandOver() {
    var job = first.call("long", turn -> {}).orElseThrow();
    var unused = first.handOver();
    cluster.advance(ofMillis(100));
    return job;
  }

  @Test
  void thoseThatWaitRunInTheirOrder() {
    var job = holdUpAHandOver();
    report(second, 3, 1, 2, 3);

    job.close();
    cluster.advance(ofSeconds(1));

    assertThat(ran).containsExactly(1L, 2L, 3L);
    assertThat(second.skipped()).isZero();
  }

  @Test
  void oneThatComesAfterALaterOneHasStartedIsCounted() {
    report(first, 1, 3, 4, 3, 2);

    assertThat(ran).containsExactly(1L, 3L, 4L);
    assertThat(first.skipped()).isOne();
  }

  @Test
  void oneThatTheCoordinatorsSchedulerLeavesOutIsCounted() {
    report(first, 1);
    second.leftOut("job", Instant.ofEpochSecond(1));
    first.leftOut("job", Instant.ofEpochSecond(2));
    cluster.advance(ofSeconds(1));

    assertThat(ran).containsExactly(1L);
    assertThat(List.of(first.skipped(), second.skipped())).containsExactly(1L, 0L);
  }

  @Test
  void oneThatTheSuccessorsSchedulerLeavesOutInAHandOverRuns() {
    var job = holdUpAHandOver();
    second.leftOut("job", Instant.ofEpochSecond(1));

    job.close();
    cluster.advance(ofSeconds(1));

    assertThat(ran).containsExactly(1L);
  }

  @Test
  void oneThatTheHeirHasNoJobForIsCountedAndHoldsUpNoOther() {
    var job = holdUpAHandOver();
    report(first, 13);
    report(second, 14);
    first.close();
    job.close();

    cluster.advance(ofSeconds(7));

    assertThat(ran).containsExactly(14L);
    assertThat(List.of(first.skipped(), second.skipped())).containsExactly(0L, 1L);
  }

  @Test
  void aNewcomerThatIsSlowToJoinReportsNothingThatTheCoordinatorHasRun() {
    var node = cluster.add("late").memberlist();
    var late = Coordinator.builder(node).minMembers(2).build();
    node.start();
    for (int due = 0; due < 8; due++) {
      report(first, due);
      report(late, due);
      cluster.advance(ofMillis(800));
    }

    node.join(List.of(cluster.node(1).memberlist().localNode().addressText()));
    cluster.awaitUntil(() -> late.current().isPresent(), ofSeconds(6));

    assertThat(ran).hasSize(8);
    assertThat(late.skipped()).isZero();
  }
}
