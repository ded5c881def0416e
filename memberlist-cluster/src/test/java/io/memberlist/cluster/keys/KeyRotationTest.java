package io.memberlist.cluster.keys;

import static io.memberlist.cluster.keys.Fleet.NEW;
import static io.memberlist.cluster.keys.Fleet.OLD;
import static io.memberlist.cluster.keys.Fleet.THIRD;
import static io.memberlist.cluster.keys.Fleet.ring;
import static io.memberlist.cluster.keys.KeyRotation.fingerprint;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.memberlist.simulator.SimCluster;
import io.memberlist.simulator.campaign.Deployment;
import io.memberlist.simulator.campaign.Instance;
import io.memberlist.simulator.network.LinkConditions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class KeyRotationTest {

  /** A message takes 10 ms, so that the three rounds of a call take 60 ms. */
  private static final LinkConditions LINK = delayed(ofMillis(10));

  private SimCluster cluster;
  private Fleet fleet;
  private Deployment deployment;
  private Instance a;
  private Instance b;
  private Instance c;

  private static LinkConditions delayed(Duration delay) {
    return new LinkConditions(delay.toNanos(), delay.toNanos(), 0, 0, 0, 0, 0, 0, 0, 0);
  }

  private void start(boolean withFiles) {
    cluster = SimCluster.of(1).nodes(4).improved().withoutHash().off();
    cluster.network().conditions(LINK);
    fleet = new Fleet(cluster, withFiles);
    deployment = new Deployment(cluster, fleet);
    a = deployment.launch(cluster.node(0));
    b = deployment.launch(cluster.node(1));
    c = deployment.launch(cluster.node(2));
    cluster.run(ofSeconds(3));
  }

  private KeyRotation on(Instance instance) {
    return fleet.processes.get(instance);
  }

  private void await(BooleanSupplier condition) {
    cluster.runUntil(
        () -> {
          fleet.check();
          return condition.getAsBoolean();
        },
        Duration.ofMinutes(2));
  }

  private ClusterKeys finish(CompletableFuture<ClusterKeys> call) {
    await(call::isDone);
    return call.join();
  }

  private Map<String, String> obstacles(CompletableFuture<ClusterKeys> call) {
    await(call::isDone);
    assertThat(call).isCompletedExceptionally();
    return ((KeyRotationException) catchThrowable(call::join).getCause()).members();
  }

  private void assertRefused(CompletableFuture<ClusterKeys> call, Instance member, String why) {
    var obstacles = obstacles(call);
    assertThat(obstacles).containsOnlyKeys(member.name());
    assertThat(obstacles.get(member.name())).contains(why);
  }

  private void assertAllHold(byte[]... keys) {
    fleet.running().forEach(each -> assertThat(ring(each).keys()).containsExactly(keys));
  }

  private Instance restart(Instance instance) {
    deployment.kill(instance);
    return deployment.launch(instance.machine());
  }

  @Test
  void oneCallChangesTheKeyAndASecondRemovesTheOldOne() {
    start(true);
    var names = List.of(a.name(), b.name(), c.name());

    assertThat(finish(on(a).rotate(NEW)).members()).isEqualTo(names);
    assertAllHold(NEW, OLD);
    assertThat(finish(on(c).rotate(NEW)).changed()).isFalse();

    assertThat(finish(on(b).remove(fingerprint(OLD))))
        .isEqualTo(new ClusterKeys(names, List.of(fingerprint(NEW)), true, List.of()));
    assertAllHold(NEW);
    names.forEach(name -> assertThat(fleet.files.get(name)).containsExactly(NEW));
    assertThat(finish(on(b).remove(fingerprint(OLD))).changed()).isFalse();
  }

  @Test
  void membersWithoutAStoreAreNamedWhileARestartWouldCutThemOff() {
    start(false);

    assertThat(finish(on(a).rotate(NEW)).outdated()).hasSize(3);
    assertThat(finish(on(a).rotate(OLD)).outdated()).isEmpty();
  }

  @Test
  void aMemberThatDoesNotTakePartIsNamed() {
    start(true);
    on(c).close();

    assertRefused(on(a).rotate(NEW), c, "does not take part");
    assertAllHold(OLD);
  }

  @Test
  void aMemberThatCannotSaveIsNamed() {
    start(true);
    fleet.readOnly.add(b.name());

    assertRefused(on(a).rotate(NEW), b, "cannot save its keyring: the disk is full");
    assertAllHold(OLD);
  }

  @Test
  void noKeyIsSentToOrFromAMemberThatAcceptsPlainMessages() {
    start(true);
    b.memberlist().verify(false, true);

    assertRefused(on(a).rotate(NEW), b, "does not insist on encryption");
    assertRefused(on(b).rotate(NEW), b, "does not insist on encryption");
    assertAllHold(OLD);
  }

  @Test
  void aMissingMemberIsNamedEvenIfTheCallerNeverKnewItUntilItIsDismissed() {
    start(true);
    deployment.powerOff(c);
    assertRefused(on(a).rotate(NEW), c, "has not answered");
    cluster.run(ofSeconds(120));
    var newcomer = deployment.launch(cluster.node(3));
    cluster.run(ofSeconds(15));

    assertRefused(on(a).rotate(NEW), c, "is missing");
    assertRefused(on(newcomer).rotate(NEW), c, "dismiss it on '" + newcomer.name() + "'");
    assertAllHold(OLD);

    fleet.files.remove(c.name());
    a.memberlist().forget(c.name());
    on(a).dismiss(c.name());
    finish(on(a).rotate(NEW));
    assertAllHold(NEW, OLD);
  }

  @Test
  void aKeyThatOneMemberEncryptsWithIsNotRemoved() {
    start(true);
    finish(on(a).rotate(NEW));
    ring(c).use(OLD);

    assertRefused(on(a).remove(fingerprint(OLD)), c, "encrypts with this key");
  }

  @Test
  void theOldKeyStaysWhileItsPacketsAreOnTheirWay() {
    start(true);
    finish(on(a).rotate(NEW));

    var removal = on(a).remove(fingerprint(OLD));
    cluster.run(ofSeconds(4));

    assertAllHold(NEW, OLD);
    finish(removal);
    assertAllHold(NEW);
  }

  @Test
  void aStepThatArrivesAfterAnotherCallChangesNothing() {
    start(true);
    var late = on(a).rotate(NEW);
    await(() -> ring(c).size() == 2);
    cluster.network().link(0, 2, delayed(ofMillis(150)));
    await(() -> fingerprint(ring(b).keys().get(0)).equals(fingerprint(NEW)));

    finish(on(b).rotate(THIRD));

    assertThat(obstacles(late).get(c.name())).contains("another call");
    fleet.running().forEach(each -> assertThat(ring(each).keys()).startsWith(THIRD));
  }

  static IntStream moments() {
    return IntStream.iterate(1, millis -> millis < 90, millis -> millis + 10);
  }

  @Tag("long")
  @ParameterizedTest
  @MethodSource("moments")
  void aCallerOrMemberMayCrashAtAnyMoment(int millis) {
    for (boolean callerDies : List.of(true, false)) {
      start(true);
      on(a).rotate(NEW);
      crashAfter(millis, callerDies);
      finish(on(b).rotate(NEW));
      cluster.run(ofSeconds(6));

      on(a).remove(fingerprint(OLD));
      crashAfter(millis, callerDies);
      finish(on(b).remove(fingerprint(OLD)));
      assertAllHold(NEW);
      assertThat(cluster.converged()).isTrue();
    }
  }

  private void crashAfter(int millis, boolean callerDies) {
    cluster.run(ofMillis(millis));
    if (callerDies) {
      a = restart(a);
    } else {
      c = restart(c);
    }
    long end = cluster.clock().now() + ofSeconds(30).toNanos();
    await(() -> cluster.clock().now() >= end);
  }

  @Test
  void aRestartWithOnlyTheOldKeyTakesTheCallBack() {
    start(false);
    var call = on(a).rotate(NEW);
    await(() -> ring(c).size() == 2);
    cluster.run(ofMillis(5));
    c = restart(c);
    cluster.runUntil(call::isDone, ofSeconds(30));

    assertThat(call).isCompletedExceptionally();
    assertThat(ring(a).keys()).containsExactly(OLD, NEW);
    cluster.awaitConverged(ofSeconds(60));
    cluster.run(ofSeconds(15));
    assertThat(finish(on(a).rotate(NEW)).members()).hasSize(3);
  }

  @Tag("long")
  @Test
  void aNodeThatJoinsDuringTheCallIsNotCutOff() {
    var outcomes = new ArrayList<Boolean>();
    for (int headStart = -15; headStart <= 85; headStart += 10) {
      start(true);
      var machine = cluster.node(3);
      cluster.clock().after(ofMillis(100 - headStart), () -> deployment.launch(machine));
      cluster.run(ofMillis(100));
      var call = on(a).rotate(NEW);
      cluster.runUntil(call::isDone, ofSeconds(30));
      outcomes.add(call.isCompletedExceptionally());

      cluster.run(ofSeconds(20));
      assertThat(finish(on(a).rotate(NEW)).members()).contains(machine.name());
    }
    assertThat(outcomes).contains(true, false);
  }
}
