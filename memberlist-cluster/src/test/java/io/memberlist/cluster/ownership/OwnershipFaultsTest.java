package io.memberlist.cluster.ownership;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.NodeState;
import io.memberlist.cluster.ManagedOwnership.Status;
import io.memberlist.simulator.network.LinkConditions;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One fault at a time. The name of a failing case shows its seed. */
@Tag("long")
class OwnershipFaultsTest {

  @ParameterizedTest
  @CsvSource({"1, 2", "2, 3", "3, 5", "4, 12"})
  void aKeyHasANewOwnerOneAndAHalfSecondsAfterAKill(long seed, int size) {
    var shop = new Shop(seed, size, 1);

    shop.deployment.kill(shop.instance(1));

    assertThat(shop.timeUntil(shop::allOwned)).isBetween(ofSeconds(1), ofMillis(1500));
    assertThat(shop.overlap()).isZero();
  }

  @Test
  void aRollingRestartGivesNoKeyTwoOwners() {
    var shop = new Shop(1, 4, 1);

    for (var instance : shop.running()) {
      shop.deployment.stop(instance);
      shop.deployment.launch(instance.machine());
      shop.run(ofMillis(700));
    }

    shop.run(ofSeconds(2));
    shop.assertSettled();
    assertThat(shop.overlap()).isZero();
  }

  @ParameterizedTest
  @CsvSource({"1, 2, 2", "2, 2, 15", "3, 3, 15", "4, 5, 70"})
  void aPausedInstanceOwnsNothingWhenItWakesUp(long seed, int size, int seconds) {
    var shop = new Shop(seed, size, 1);
    var sleeper = shop.instance(0);

    sleeper.machine().pause(ofSeconds(seconds));
    shop.run(ofSeconds(seconds).minusNanos(1));
    assertThat(shop.ownsNothing(sleeper)).as("before any timer has run").isTrue();
    shop.run(ofMillis(900));
    assertThat(shop.ownsNothing(sleeper)).as("while the others give up its keys").isTrue();

    shop.timeUntil(() -> shop.of(sleeper).status() == Status.OWNING);
    shop.run(ofSeconds(3));
    shop.assertSettled();
    assertThat(shop.overlap()).isZero();
  }

  /** The newcomer never hears of the suspect, so it divides the shards among fewer instances. */
  @Test
  void aNewcomerBesideAVanishedMachineTakesNoShardThatAnotherHas() {
    var shop = new Shop(1, 4, 1);
    var late = shop.instance(3);
    var vanished = shop.instance(2);
    var witnesses = List.of(shop.instance(0).machine(), shop.instance(1).machine());
    shop.deployment.stop(late);
    shop.deployment.powerOff(vanished);
    shop.timeUntil(
        () -> witnesses.stream().allMatch(w -> w.sees(vanished.machine()) == NodeState.SUSPECT));

    shop.deployment.launch(late.machine());
    shop.run(ofSeconds(30));

    shop.assertSettled();
    assertThat(shop.overlap()).isZero();
  }

  @Test
  void aShortPauseMovesNothing() {
    var shop = new Shop(1, 3, 2);

    shop.instance(0).machine().pause(ofMillis(500));

    for (int step = 0; step < 200; step++) {
      shop.run(ofMillis(10));
      assertThat(shop.allOwned()).isTrue();
    }
  }

  @ParameterizedTest
  @CsvSource({"1, 3, 1", "2, 5, 2", "3, 20, 1", "4, 20, 9"})
  void theSmallSideOfAPartitionOwnsNothingAfterTwoSeconds(long seed, int size, int minority) {
    var shop = new Shop(seed, size, size / 2 + 1);
    var small = shop.running().subList(0, minority);
    var large = shop.running().subList(minority, size);

    shop.cutOff(small);
    shop.run(ofSeconds(2));

    assertThat(small).allMatch(shop::ownsNothing);
    assertThat(small).allMatch(each -> shop.of(each).status() == Status.NO_MAJORITY);
    assertThat(large).allMatch(each -> shop.of(each).status() == Status.OWNING);
    assertThat(shop.overlap()).isZero();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void aHealedPartitionEndsWithOneOwnerEach(int minMembers) {
    var shop = new Shop(1, 3, minMembers);
    shop.cutOff(List.of(shop.instance(0)));
    shop.run(ofSeconds(40));
    assertThat(shop.allOwned()).isTrue();

    shop.cluster.network().heal();
    shop.timeUntil(shop.cluster::converged);
    shop.run(ofSeconds(4));

    shop.assertSettled();
    assertThat(shop.overlap().isZero()).as("no overlap").isEqualTo(minMembers == 2);
  }

  @Test
  void aMajoritySurvivesLostPackets() {
    var shop = new Shop(1, 5, 3);
    shop.cluster.network().conditions(LinkConditions.DEFAULT.withLoss(0.1));

    for (int step = 0; step < 300; step++) {
      shop.run(ofMillis(100));
      assertThat(shop.allOwned()).as("after %s steps", step).isTrue();
    }
  }

  @Test
  void aMajorityCostsAnInstanceNoMorePacketsAmongTwentyThanAmongFive() {
    assertThat(packetsPerInstance(20, 11)).isLessThan(packetsPerInstance(5, 3) * 1.2);
  }

  @Test
  void withoutAMajorityAnIdleInstanceSendsOnlyItsProbes() {
    assertThat(packetsPerInstance(5, 1)).as("a ping and an ack a second").isLessThan(2.3);
  }

  private static double packetsPerInstance(int size, int minMembers) {
    var shop = new Shop(1, size, minMembers);
    shop.run(ofSeconds(3));
    long before = shop.cluster.network().delivered();
    shop.run(ofSeconds(5));
    return (shop.cluster.network().delivered() - before) / 5.0 / size;
  }
}
