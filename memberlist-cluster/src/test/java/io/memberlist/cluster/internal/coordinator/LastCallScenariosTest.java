package io.memberlist.cluster.internal.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.cluster.internal.runnow.RunRequests;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** An instance stops while its calls wait, and takes back those that no other could make. */
class LastCallScenariosTest extends Scene {

  private RunRequests requests(App app) {
    var election = app.coordinator.election();
    election.addMethod(JOB, false);
    return RunRequests.open(
        app.node.memberlist(),
        election,
        (job, turn) -> {
          ran.add(app.node.name() + " on demand");
          turn.close();
          return CompletableFuture.completedFuture(election.ran(job, Duration.ZERO, null));
        });
  }

  private void stopWithCall(App app, RunRequests requests) {
    requests.forward(JOB, () -> ran.add(app.node.name() + " itself"));
    var unused = app.retire();
    requests.awaitDelivery();
    requests.withdrawCalls().forEach(Runnable::run);
    pass(20);
    app.stop();
  }

  @Test
  void anInstanceThatIsAloneGetsItsCallBackWithoutWaiting() {
    var alone = app("a", JOB);
    var requests = requests(alone);
    requests.forward(JOB, () -> ran.add("itself"));
    var before = cluster.now();

    requests.awaitDelivery();
    requests.withdrawCalls().forEach(Runnable::run);

    assertThat(cluster.now()).isEqualTo(before);
    pass(10_000);
    assertThat(ran).containsExactly("itself");
    assertThat(alone.coordinator.skipped()).isZero();
  }

  @Test
  void soDoesOneWhosePeersLackTheJob() {
    coordinator("web");
    var worker = app("worker", JOB);

    stopWithCall(worker, requests(worker));

    assertThat(ran).containsExactly("worker itself");
  }

  @Test
  void aCallWaitsASecondForTheInstanceThatIsAboutToTakeItsJob() {
    requests(app("service", JOB));
    pass(4400);
    var oneOff = app("one-off", JOB);

    stopWithCall(oneOff, requests(oneOff));

    assertThat(ran).containsExactly("service on demand");
  }

  @Test
  void aCallIsNotTakenBackIfAPeerHadTheJobEvenIfThatHasGone() {
    var first = app("a", JOB);
    var requests = requests(first);
    app("b", JOB).stop();

    stopWithCall(first, requests);

    assertThat(ran).isEmpty();
    assertThat(first.coordinator.skipped()).isOne();
  }

  @Test
  void workThatWaitsForACoordinatorComesBackInOrderAndOnlyOnce() {
    var alone = app("a");
    alone.call("warm up");
    alone.runOnce("import", 2);
    alone.runOnce("invoice", 1);
    var election = alone.coordinator.election();

    assertThat(election.isOnItsOwn()).isTrue();
    election.withdrawCalls().forEach(call -> call.accept(() -> {}));

    pass(10_000);
    assertThat(ran).containsExactly("a warm up", "a import 2", "a invoice 1");
  }

  @Test
  void anInstanceThatHasHadAPeerOrLooksForOneIsNotOnItsOwn() {
    var searching = app("a", builder -> builder.joinWait(Duration.ofMinutes(1), () -> true));
    assertThat(searching.coordinator.election().isOnItsOwn()).isFalse();

    var joined = app("b");
    searching.stop();
    assertThat(joined.coordinator.election().isOnItsOwn()).isFalse();
  }
}
