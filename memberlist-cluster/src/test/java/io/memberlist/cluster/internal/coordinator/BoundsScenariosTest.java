package io.memberlist.cluster.internal.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What happens at the bounds on waiting work. */
class BoundsScenariosTest extends Scene {

  @Test
  void beyondTenThousandWaitingJobsANewOneIsSkipped() {
    var a = holder("a");
    var b = app("b");
    IntStream.range(0, 10_000).forEach(i -> b.runOnce("tenant " + i, 1));

    assertThat(b.dueOnScheduler(2)).isDone();
    assertSkips("WARN 2: 10000 other jobs are waiting");
    a.send(a.run("tenant 0", 1).end());
    b.due(3);

    assertThat(skips()).hasSize(1);
  }

  @Test
  void beyondAThousandDueTimesOfOneJobTheSecondOldestIsSkipped() {
    var a = holder("a");
    var b = app("b");
    IntStream.rangeClosed(1, 1001).forEach(second -> b.runOnce(JOB, second));
    pass(20);

    a.announce(3);

    assertSkips("WARN 2: 1000 later due times are waiting", "WARN 1: the instance that runs it");
  }

  @Test
  void beyondAThousandDeferredCallsOnlyANewOneIsSkipped() {
    var a = app("a");
    IntStream.range(0, 1000).forEach(i -> a.call("call " + i));

    a.call("call 0");
    assertThat(a.coordinator.skipped()).isZero();
    a.call("one more");

    assertThat(a.coordinator.skipped()).isOne();
  }
}
