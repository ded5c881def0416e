package io.memberlist.cluster.internal.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import io.memberlist.cluster.Coordinator.Turn;
import io.memberlist.cluster.internal.runnow.RunRequests;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Calls that no scheduler makes. */
class DirectCallScenariosTest extends Scene {

  private RunRequests requests(App app) {
    var election = app.coordinator.election();
    return RunRequests.open(
        app.node.memberlist(),
        election,
        (job, turn) -> {
          ran.add(app.node.name() + " on demand");
          turn.close();
          return CompletableFuture.completedFuture(election.ran(job, Duration.ZERO, null));
        });
  }

  private void forward(RunRequests from) {
    from.forward(JOB, () -> ran.add("unscheduled"));
    pass(500);
  }

  @Test
  void forwardedCallsWaitUntilTheJobIsIdleAndBecomeOneRun() {
    var holder = coordinator("holder", JOB);
    requests(holder);
    var caller = requests(app("caller", JOB));
    holder.slow = true;
    var unused = holder.dueOnScheduler(100);

    forward(caller);
    forward(caller);
    pass(15 * 60_000);
    assertThat(ran).containsExactly("holder 100");

    holder.coordinator.ran(JOB, Duration.ofMillis(15 * 60_000 + 1020), null);
    holder.finish();
    pass(5000);
    assertThat(ran).containsExactly("holder 100", "holder on demand");
    forward(caller);
    assertThat(ran).hasSize(3);
    assertThat(logged(Level.WARN)).isEmpty();
  }

  private List<RunRequests> startThree() {
    return Stream.of("a", "b", "c").map(name -> requests(app(name, JOB))).toList();
  }

  @Test
  void callsOfInstancesThatStartTogetherBecomeOneRun() {
    startThree().forEach(this::forward);

    pass(10_000);

    assertThat(ran).containsExactly("a on demand");
    assertThat(logged(Level.WARN)).isEmpty();
  }

  @Test
  void requestsToRunNowAreNeverMerged() {
    var results = startThree().stream().map(each -> each.runNow(JOB)).toList();

    pass(10_000);

    assertThat(results).allMatch(result -> result.state() == Future.State.SUCCESS);
    assertThat(ran).hasSize(3);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aScheduledRunAnswersOnlyTheCallsFromBeforeItsBeginning(boolean callsAgain) {
    var holder = coordinator("holder", JOB);
    requests(holder);
    var caller = requests(app("caller", JOB));
    var direct = holder.coordinator.election().callIfHolder(JOB).orElseThrow();
    forward(caller);
    holder.slow = true;
    var unused = holder.dueOnScheduler(100);
    direct.close();

    if (callsAgain) {
      caller.forward(JOB, () -> {});
    }
    pass(1000);
    holder.coordinator.ran(JOB, Duration.ofMillis(1020), null);
    holder.finish();
    pass(5000);

    assertThat(ran).hasSize(callsAgain ? 2 : 1);
  }

  @Test
  void aCallOfAJobThatNobodySchedulesIsSkippedWithAWarningIfItCannotStart() {
    var app = coordinator("a");

    requests(app)
        .forward(
            JOB,
            () -> {
              throw new IllegalStateException("no thread");
            });
    pass(500);

    assertThat(app.coordinator.skipped()).isOne();
    assertThat(logged(Level.WARN)).singleElement().asString().contains("no thread");
  }

  @Test
  void aForwardedCallWaitsForTheSuccessorOfAHolderThatHasCrashed() {
    var holder = coordinator("holder", JOB);
    var next = app("next", JOB);
    var caller = requests(next);
    pass(6000);
    kill(holder.node, next);

    forward(caller);
    pass(10_000);

    assertThat(ran).containsExactly("next on demand");
  }

  @Test
  void aCallThatNoInstanceTakesIsLoggedAndCounted() {
    var app = app("a", builder -> builder.minMembers(2), JOB);
    var caller = requests(app);

    forward(caller);
    pass(601_000);
    assertThat(app.coordinator.skipped()).isOne();
    forward(caller);
    app.stop();

    assertThat(ran).isEmpty();
    assertThat(app.coordinator.skipped()).isEqualTo(2);
    assertThat(logged(Level.WARN)).filteredOn(line -> line.startsWith("Skipped")).hasSize(1);
    assertThat(logged(Level.INFO)).filteredOn(line -> line.startsWith("Skipped")).hasSize(1);
  }

  @Test
  void anEqualCallWaitsBehindADeferredOneThatIsRunning() {
    var app = app("a");
    List<Turn> turns = new ArrayList<>();
    assertThat(app.coordinator.call("report", turns::add)).isEmpty();
    app.untilCoordinator();

    assertThat(app.coordinator.call("report", turns::add)).isEmpty();
    pass(1000);
    assertThat(turns).hasSize(1);

    turns.get(0).close();
    pass(1000);
    assertThat(turns).hasSize(2);
  }

  @Test
  void aCallThatOutlastsTheHandOverHoldsTheSameCallBackOnTheSuccessor() {
    var first = coordinator("first");
    var next = app("next");
    var unused = first.beginLongCall();
    first.stop();
    next.untilCoordinator();

    next.call("long");
    next.call("other");
    assertThat(ran).containsExactly("next other");

    pass(31_000);
    assertThat(ran).containsExactly("next other", "next long");
  }
}
