package io.memberlist.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.cluster.internal.coordinator.JobView;
import io.memberlist.cluster.internal.coordinator.JobView.AddedBy;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What an instance can tell an operator about lost runs, past failures and removed jobs. */
class JobViewTest {

  private static final String SEEDS = "io.memberlist.cluster.Stage#seeds";

  private static JobView view(Stage stage, int place, String job) {
    return stage.coordinator(place).election().job(job);
  }

  /** Returns a job that has just begun on the first instance, and that takes 30 s. */
  private static String beginLongRun(Stage stage) {
    stage.jobs.jobLength = Duration.ofSeconds(30);
    int before = stage.jobs.runs.size();
    stage.until(() -> stage.jobs.runs.size() >= before + 2);
    stage.jobs.unscheduled.addAll(stage.line);
    return stage.jobs.runs.get(before).due().job();
  }

  @ParameterizedTest
  @MethodSource(SEEDS)
  void aRunThatACrashCutsOffIsLostUntilTheNextAndThenTheLatestFailure(long seed) {
    var stage = Stage.of(seed, 3, builder -> builder);
    var job = beginLongRun(stage);
    assertThat(view(stage, 2, job).lost()).isNull();

    stage.deployment.kill(stage.line.get(0));
    stage.run(10_000);
    var lost = view(stage, 2, job).lost();
    assertThat(lost.instance()).isEqualTo(stage.line.get(0).name());
    assertThat(stage.coordinator(2).jobs()).extracting(Job::name).contains(job);

    stage.coordinator(1).ran(job, Duration.ofSeconds(1), null);
    stage.run(1000);
    assertThat(view(stage, 2, job).lost()).isNull();
    assertThat(view(stage, 2, job).lastFailure()).isEqualTo(lost);
  }

  @ParameterizedTest
  @MethodSource(SEEDS)
  void aRunThatEndsBehindACutWasNoFailure(long seed) {
    var stage = Stage.of(seed, 3, builder -> builder);
    var job = beginLongRun(stage);

    stage.cluster.network().isolate(stage.line.get(0).machine().number());
    stage.until(() -> view(stage, 2, job).lost() != null);
    stage.coordinator(0).ran(job, Duration.ofSeconds(30), null);
    stage.cluster.network().heal();
    stage.until(() -> view(stage, 2, job).lost() == null);

    assertThat(view(stage, 2, job).lastFailure()).isNull();
  }

  @ParameterizedTest
  @MethodSource(SEEDS)
  void theLatestFailureOutlastsASuccess(long seed) {
    var stage = Stage.of(seed, 2, builder -> builder);

    stage.coordinator(0).ran("export", Duration.ZERO, new IllegalStateException());
    stage.run(1000);
    stage.coordinator(0).ran("export", Duration.ZERO, null);
    stage.run(1000);

    assertThat(view(stage, 1, "export").job().lastRun().exceptionType()).isNull();
    assertThat(view(stage, 1, "export").lastFailure().exceptionType())
        .endsWith("IllegalStateException");
  }

  @ParameterizedTest
  @MethodSource(SEEDS)
  void aJobGoesWithAnInstanceThatLeavesButStaysWithOneThatFailedUntilThatIsForgotten(long seed) {
    var stage = Stage.of(seed, 3, builder -> builder);
    stage.coordinator(1).addJob("removed", "nightly");
    stage.coordinator(2).addJob("orphaned", "nightly");
    stage.run(1000);
    assertThat(view(stage, 0, "removed").addedBy()).isEqualTo(AddedBy.RUNNING_INSTANCE);

    stage.deployment.kill(stage.line.get(2));
    stage.run(5000);
    stage.deployment.stop(stage.line.get(1));
    stage.run(5000);
    assertThat(view(stage, 0, "removed").addedBy()).isEqualTo(AddedBy.NOBODY);
    assertThat(view(stage, 0, "orphaned").addedBy()).isEqualTo(AddedBy.FAILED_INSTANCE);

    stage.line.get(0).memberlist().forget(stage.line.get(2).name());
    stage.run(1000);
    assertThat(view(stage, 0, "orphaned").addedBy()).isEqualTo(AddedBy.NOBODY);
  }

  @ParameterizedTest
  @MethodSource(SEEDS)
  void aJobEndsWhenTheLastInstanceRemovesItAndReturnsWhenOneAddsIt(long seed) {
    var stage = Stage.of(seed, 3, builder -> builder);
    stage.coordinator(0).addJob("export", "nightly");
    stage.coordinator(1).addJob("export", "nightly");
    stage.run(5000);

    stage.coordinator(0).removeJob("export");
    assertAllSee(stage, AddedBy.RUNNING_INSTANCE);
    stage.coordinator(1).removeJob("export");
    assertAllSee(stage, AddedBy.NOBODY);
    stage.coordinator(1).addJob("export", "nightly");
    assertAllSee(stage, AddedBy.RUNNING_INSTANCE);
  }

  private static void assertAllSee(Stage stage, AddedBy expected) {
    stage.run(5000);
    for (int place = 0; place < stage.line.size(); place++) {
      assertThat(view(stage, place, "export").addedBy())
          .as("instance " + place)
          .isEqualTo(expected);
    }
  }

  @ParameterizedTest
  @MethodSource(SEEDS)
  void aJobStaysWithAnInstanceThatIsKilledInTheMiddleOfARefresh(long seed) {
    var stage = Stage.of(seed, 2, builder -> builder);
    stage.coordinator(1).addJob("export", "nightly");
    stage.run(5000);
    stage.coordinator(1).removeJob("export");
    stage.run(1000);

    stage.deployment.kill(stage.line.get(1));
    stage.run(10_000);

    assertThat(view(stage, 0, "export").addedBy()).isEqualTo(AddedBy.FAILED_INSTANCE);
  }
}
