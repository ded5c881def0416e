package io.memberlist.cluster.keys;

import static io.memberlist.cluster.keys.Fleet.NEW;
import static io.memberlist.cluster.keys.Fleet.OLD;
import static io.memberlist.cluster.keys.Fleet.THIRD;
import static io.memberlist.cluster.keys.Fleet.ring;
import static io.memberlist.cluster.keys.KeyRotation.fingerprint;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.KeyHandover;
import io.memberlist.Keyring;
import io.memberlist.internal.net.FormerMember;
import io.memberlist.simulator.SimCluster;
import io.memberlist.simulator.campaign.Deployment;
import io.memberlist.simulator.campaign.Instance;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Nodes start between the two calls, with whatever keys their configuration has. */
class NewcomersTest {

  private final SimCluster cluster = SimCluster.of(1).nodes(4).improved().withoutHash().off();
  private final Fleet fleet = new Fleet(cluster, true);
  private final Deployment deployment = new Deployment(cluster, fleet);
  private Instance a;
  private Instance b;

  @BeforeEach
  void rotate() {
    a = launch(0, OLD);
    b = launch(1, OLD);
    cluster.run(ofSeconds(3));
    finish(fleet.processes.get(a).rotate(NEW));
  }

  private Instance launch(int machine, byte[]... keys) {
    fleet.files.put(cluster.node(machine).name(), List.of(keys));
    return deployment.launch(cluster.node(machine));
  }

  private ClusterKeys finish(CompletableFuture<ClusterKeys> call) {
    cluster.runUntil(call::isDone, ofSeconds(60));
    return call.join();
  }

  private ClusterKeys removeOld() {
    return finish(fleet.processes.get(a).remove(fingerprint(OLD)));
  }

  private void assertStaysOutside(Instance instance, byte[] key) {
    cluster.run(ofSeconds(20));
    assertThat(instance.memberlist().numMembers()).isOne();
    assertThat(ring(instance).keys()).containsExactly(key);
  }

  @Test
  void theOldKeyJoinsAtTheFirstAttemptAndDoesNotHoldUpTheRemoval() {
    var newcomer = launch(2, OLD);
    cluster.run(ofMillis(500));

    assertThat(newcomer.memberlist().numMembers()).isEqualTo(3);
    assertThat(fleet.files.get(newcomer.name())).containsExactly(NEW, OLD);
    assertThat(removeOld().members()).hasSize(3);
    assertThat(ring(newcomer).keys()).containsExactly(NEW);
  }

  /** Seeds from the database and from the peers file have to answer to their names first. */
  @Test
  void aSeedThatIsCheckedByNameGivesTheKeyToo() {
    var config = cluster.node(2).config().toBuilder().keyring(Keyring.of(OLD)).build();
    var newcomer = cluster.node(2).memberlist(config);
    try (var rotation = KeyRotation.open(newcomer, null)) {
      newcomer.start();
      var seed = a.name() + "/" + a.memberlist().localNode().addressText();

      newcomer.join(List.of(FormerMember.mark(seed)));

      assertThat(newcomer.numMembers()).isEqualTo(3);
    }
  }

  @Test
  void theKeyOutlivesAllMembersThatSawTheCall() {
    launch(2, OLD);
    cluster.run(ofSeconds(3));
    deployment.stop(a);
    deployment.stop(b);

    var last = launch(3, OLD);
    cluster.run(ofSeconds(3));

    assertThat(last.memberlist().numMembers()).isEqualTo(2);
    assertThat(ring(last).keys()).containsExactly(NEW, OLD);
  }

  @Test
  void aRemovedKeyGetsNothing() {
    removeOld();

    assertStaysOutside(launch(2, OLD), OLD);
  }

  @Test
  void anUnknownKeyGetsNothing() {
    assertStaysOutside(launch(2, THIRD), THIRD);
  }

  @Test
  void aNodeThatDoesNotTakePartGetsNothing() {
    var newcomer = launch(2, OLD);
    fleet.processes.get(newcomer).close();

    assertStaysOutside(newcomer, OLD);
  }

  @Test
  void membersThatAcceptPlainMessagesGiveNothingAway() {
    List.of(a, b).forEach(each -> each.memberlist().verify(false, true));

    assertStaysOutside(launch(2, OLD), OLD);
  }

  @Test
  void anOutdatedConfigurationDoesNotBringARemovedKeyBack() {
    removeOld();
    launch(2, OLD, NEW);
    var newcomer = launch(3, NEW);
    cluster.run(ofSeconds(60));

    List.of(a, b, newcomer).forEach(each -> assertThat(ring(each).keys()).containsExactly(NEW));
  }

  @Test
  void aKeyThatWasRemovedHereIsNotTakenFromAMemberThatMissedTheRemoval() {
    removeOld();

    assertThat(ring(a).handover().orElseThrow().accept(OLD)).isFalse();
    assertThat(ring(a).keys()).containsExactly(NEW);
  }

  @Test
  void aKeyThatHasMeanwhileArrivedByAnotherRouteCostsNoAttempt() {
    var keys = Keyring.of(OLD);
    var newcomer =
        cluster.node(2).memberlist(cluster.node(2).config().toBuilder().keyring(keys).build());
    try (var rotation = KeyRotation.open(newcomer, null)) {
      var handover = keys.handover().orElseThrow();
      keys.handOver(
          new KeyHandover() {
            @Override
            public byte[] offer() {
              return handover.offer();
            }

            @Override
            public boolean accept(byte[] key) {
              keys.add(key);
              return handover.accept(key);
            }
          });
      newcomer.start();

      newcomer.join(List.of(a.memberlist().localNode().addressText()));

      assertThat(newcomer.numMembers()).isEqualTo(3);
    }
  }
}
