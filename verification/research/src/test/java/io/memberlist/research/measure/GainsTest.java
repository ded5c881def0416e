package io.memberlist.research.measure;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Config;
import io.memberlist.simulator.SimCluster;
import java.time.Duration;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The goals of the additions of §21.1; {@code simulate gains} measures the same with more runs. */
@Tag("extended")
class GainsTest {

  private static final Gains COMPAT = new Gains(false);
  private static final Gains IMPROVED = new Gains(true);

  private static SimCluster cluster(long seed, int nodes, UnaryOperator<Config.Builder> option) {
    return SimCluster.of(seed)
        .nodes(nodes)
        .config(c -> option.apply(c.withImprovements()))
        .withoutHash()
        .warm();
  }

  @Test
  void hundredsOfNodesBootstrapThroughOneSeedInTenSeconds() {
    assertThat(IMPROVED.bootstrap(1, 256, Config::lan, ofSeconds(1))).isLessThan(ofSeconds(10));
  }

  @ParameterizedTest
  @CsvSource({"8, 40", "32, 10", "128, 1"})
  void nodesThatStartAtOnceWithTheLocalPresetConvergeInThreeSeconds(int nodes, int runs) {
    var times =
        SortedTimes.of(runs, seed -> IMPROVED.bootstrap(seed, nodes, Config::local, ofMillis(200)));

    assertThat(times.max()).isLessThanOrEqualTo(ofSeconds(3));
  }

  @ParameterizedTest
  @ValueSource(ints = {8, 32})
  void allKnowAllRightAfterTheLastJoin(int nodes) {
    var times =
        SortedTimes.of(40, seed -> IMPROVED.bootstrap(seed, nodes, Config::lan, ofMillis(200)));

    assertThat(times.max()).isLessThanOrEqualTo(ofMillis(300));
  }

  @Test
  void withoutTheAdditionsSomeStartWaitsForTheNextStateExchange() {
    var times = SortedTimes.of(100, seed -> COMPAT.bootstrap(seed, 8, Config::lan, ofMillis(200)));

    assertThat(times.above(ofSeconds(10))).isPositive();
  }

  @ParameterizedTest
  @ValueSource(strings = {"PT30S", "PT10M", "PT24H"})
  void aCutOfAnyLengthHealsInAMinuteWithoutARefutationStorm(Duration cut) {
    var healing = IMPROVED.heal(1, cut.compareTo(ofHours(1)) > 0 ? 8 : 32, cut);

    assertThat(healing.took()).isLessThanOrEqualTo(ofSeconds(60));
    assertThat(healing.most()).isLessThanOrEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3, 8, 32})
  void aKilledProcessIsNoticedByAllInHalfASecond(int nodes) {
    var times = SortedTimes.of(60, seed -> IMPROVED.crash(seed, nodes));

    assertThat(times.max()).isLessThanOrEqualTo(ofMillis(500));
  }

  @ParameterizedTest
  @ValueSource(ints = {8, 32})
  void withAMaxPauseOfFourSecondsAVanishedMachineIsNoticedInFive(int nodes) {
    var times =
        SortedTimes.of(
            100,
            seed -> Gains.powerOff(cluster(seed, nodes, c -> c.detectionMaxPause(ofSeconds(4)))));

    assertThat(times.median()).isLessThanOrEqualTo(ofSeconds(5));
    assertThat(times.sorted().get(0)).as("the pause that is survived").isGreaterThan(ofSeconds(4));
  }

  @Test
  void aFirewallThatRefusesStreamsCausesNoFalseDeath() {
    assertThat(IMPROVED.wronglyDead(1, 32, 0.05, ofMinutes(20)))
        .isLessThanOrEqualTo(COMPAT.wronglyDead(1, 32, 0.05, ofMinutes(20)));
  }

  @Test
  void withLivingAccusersTwoSurvivorsNoticeASecondFailureInEightSeconds() {
    var improved =
        SortedTimes.of(
            40,
            seed ->
                Gains.secondCrash(
                    cluster(seed, 4, c -> c.detection(d -> d.withLivingAccusers(true)))));

    assertThat(improved.max()).isLessThanOrEqualTo(ofSeconds(8));
    assertThat(SortedTimes.of(40, COMPAT::secondCrash).median()).isGreaterThan(ofSeconds(12));
  }
}
