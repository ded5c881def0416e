package io.memberlist.simulator.campaign;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.memberlist.simulator.SimCluster;
import io.memberlist.simulator.SimulationFailure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ApplicationCampaignTest {

  private static final class Recorder implements Scenario {
    final SimCluster cluster;
    final List<Instance> launched = new ArrayList<>();
    final List<Instance> exited = new ArrayList<>();
    final Set<Fault> faults = EnumSet.noneOf(Fault.class);

    Recorder(SimCluster cluster) {
      this.cluster = cluster;
    }

    @Override
    public void launch(Instance instance) {
      launched.add(instance);
    }

    @Override
    public void exited(Instance instance) {
      exited.add(instance);
    }

    @Override
    public void faultBegins(Fault fault) {
      faults.add(fault);
    }

    @Override
    public void checkAtEnd() {
      var running = launched.stream().filter(Instance::running).toList();
      assertThat(running).isNotEmpty().hasSize(launched.size() - exited.size());
      for (var instance : running) {
        assertThat(instance.memberlist().members()).hasSameSizeAs(running);
      }
    }
  }

  @Test
  void theSurvivingProcessesFindEachOtherAndASeedRepeatsItsRun() {
    for (long seed = 1; seed <= Integer.getInteger("campaigns", 3); seed++) {
      var first = ApplicationCampaign.run(seed, 6, null, EnumSet.allOf(Fault.class), Recorder::new);
      var again = ApplicationCampaign.run(seed, 6, null, EnumSet.allOf(Fault.class), Recorder::new);

      assertThat(again.cluster.hash()).isEqualTo(first.cluster.hash());
    }
  }

  @Test
  void injectsOnlyTheChosenFaults() {
    var run = ApplicationCampaign.run(1, 4, Set.of(Fault.ROLLING_RESTART), Recorder::new);

    assertThat(run.faults).containsExactly(Fault.ROLLING_RESTART);
    assertThat(run.exited).isNotEmpty().noneMatch(Instance::crashed);
    assertThat(run.launched).extracting(Instance::memberlist).doesNotHaveDuplicates();
  }

  /** The even network has round trips of 0.4 to 1.2 ms, and zones add at least 0.8 ms. */
  @ParameterizedTest
  @ValueSource(longs = {1, -1})
  void onlyANegativeSeedHasLinksOfUnequalDelay(long seed) {
    var run = ApplicationCampaign.run(seed, 8, Set.of(Fault.BAD_LINKS), Recorder::new);
    var nodes = run.launched.stream().map(Instance::memberlist).toList();

    var roundTrips = new TreeSet<Duration>();
    for (var node : nodes) {
      node.members().forEach(member -> roundTrips.add(node.ping(member.name(), member.address())));
    }

    assertThat(roundTrips.first()).isLessThan(ofMillis(1));
    assertThat(roundTrips.last().compareTo(ofMillis(2)) > 0).isEqualTo(seed < 0);
  }

  @Test
  void aFailedCheckNamesTheSeed() {
    var failing =
        new Scenario() {
          @Override
          public void launch(Instance instance) {}

          @Override
          public void check() {
            throw new AssertionError("two owners");
          }
        };

    assertThatThrownBy(() -> ApplicationCampaign.run(4711, 3, Set.of(), cluster -> failing))
        .isInstanceOf(SimulationFailure.class)
        .hasMessageContainingAll("two owners", "4711");
  }
}
