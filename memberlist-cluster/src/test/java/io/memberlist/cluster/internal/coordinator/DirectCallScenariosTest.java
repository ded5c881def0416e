package io.memberlist.cluster.internal.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import io.memberlist.cluster.Coordinator.Turn;
import io.memberlist.cluster.internal.runnow.RunRequests;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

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
    holder.due(100);

    forward(caller);
    forward(caller);
    pass(15 * 60_000);
    assertThat(ran).containsExactly("holder 100");

    holder.finish();
    pass(5000);
    assertThat(ran).containsExactly("holder 100", "holder on demand");
    forward(caller);
    assertThat(ran).hasSize(3);
    assertThat(logged(Level.WARN)).isEmpty();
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
