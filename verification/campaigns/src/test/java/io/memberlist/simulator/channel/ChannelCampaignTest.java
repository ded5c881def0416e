package io.memberlist.simulator.channel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.memberlist.channel.ChannelHandler;
import io.memberlist.channel.Gap;
import io.memberlist.channel.Gap.Cause;
import io.memberlist.metrics.Metric;
import io.memberlist.simulator.SimCluster;
import io.memberlist.simulator.SimulationFailure;
import io.memberlist.simulator.campaign.ApplicationCampaign;
import io.memberlist.simulator.campaign.Fault;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Campaigns with publishing applications. {@code -Dcampaigns=1000} runs more of them, and {@code
 * -Dcampaigns.first=4711} starts at that seed. Negative seeds have zones.
 */
class ChannelCampaignTest {

  private static final int MAX_NODES = 10;
  private static final long FIRST_SEED = Long.getLong("campaigns.first", 1);
  private static final Set<Fault> ALL_FAULTS = EnumSet.allOf(Fault.class);

  /** What a broken channel might do to the hundredth message that a node gets. */
  enum Planted {
    LOSS("silent loss"),
    DUPLICATE("duplicate"),
    SWAP("wrong order");

    final String finding;

    Planted(String finding) {
      this.finding = finding;
    }

    ChannelHandler before(ChannelHandler checks) {
      return new ChannelHandler() {
        private final Map<String, byte[]> held = new HashMap<>();
        private int count;

        @Override
        public void received(String sender, byte[] message) {
          if (++count != 100) {
            checks.received(sender, message);
            if (held.containsKey(sender)) {
              checks.received(sender, held.remove(sender));
            }
          } else if (Planted.this == DUPLICATE) {
            checks.received(sender, message);
            checks.received(sender, message);
          } else if (Planted.this == SWAP) {
            held.put(sender, message);
          }
        }

        @Override
        public void missed(Gap gap) {
          checks.missed(gap);
        }
      };
    }
  }

  private static Publishers stormy(long seed, UnaryOperator<ChannelHandler> plantedFault) {
    return ApplicationCampaign.run(
        seed, MAX_NODES, null, ALL_FAULTS, cluster -> new Publishers(cluster, false, plantedFault));
  }

  private static Publishers withWaitingPublisher(long seed, boolean calm, Set<Fault> faults) {
    Function<SimCluster, Publishers> publishers =
        cluster -> new Publishers(cluster, calm, UnaryOperator.identity()).withWaitingPublisher();
    return calm
        ? ApplicationCampaign.run(seed, MAX_NODES, faults, publishers)
        : ApplicationCampaign.run(seed, MAX_NODES, null, faults, publishers);
  }

  /** Runs all seeds even if one fails, to show how common a fault is. */
  private static void runStormy(long firstSeed, int count) {
    var gaps = new TreeMap<Cause, Integer>();
    var failures = new ArrayList<SimulationFailure>();
    long deliveries = 0;
    long reused = 0;
    long opened = 0;
    for (long seed = firstSeed; seed < firstSeed + count; seed++) {
      try {
        var run = withWaitingPublisher(seed, false, ALL_FAULTS);
        reused += run.count(Metric.CHANNEL_CONNECTIONS_REUSED);
        opened += run.count(Metric.TCP_ACCEPT);
        deliveries += run.deliveries();
        run.gaps().forEach(gap -> gaps.merge(gap.cause(), 1, Integer::sum));
      } catch (SimulationFailure e) {
        failures.add(e);
      }
    }
    System.out.println(count + " campaigns: " + deliveries + " deliveries, gaps " + gaps);
    System.out.println(reused + " streams reused a connection, and " + opened + " opened one");
    failures.forEach(Throwable::printStackTrace);
    assertThat(failures).isEmpty();
    assertThat(deliveries).isPositive();
    assertThat(reused).as("streams on reused connections").isGreaterThan(opened / 4);
    assertThat(gaps).doesNotContainKey(Cause.NOT_OPEN);
  }

  @Test
  void nothingIsLostInSilenceRepeatedOrReorderedUnderAllFaults() {
    runStormy(FIRST_SEED, Integer.getInteger("campaigns", 4));
  }

  @Tag("long")
  @Test
  void moreCampaignsPass() {
    runStormy(11, 20);
    runStormy(-3, 3);
  }

  /**
   * In 102 a late member must get its gap in the right place, 149 has clocks that drift, in 252 a
   * new process pauses before its first answer, in 691 one answers slowly after its predecessor has
   * left, in 3300 and 4973 a stalled relay delivers the frames of a process that has been replaced,
   * and in 4665 sender and receiver stall in turn.
   */
  @Tag("long")
  @ParameterizedTest
  @ValueSource(longs = {102, 149, 252, 691, 3300, 4665, 4973})
  void channelsKeepTheirPromisesInRareRaces(long seed) {
    assertThat(stormy(seed, UnaryOperator.identity()).deliveries()).isPositive();
  }

  @Test
  void calmRunsAndRollingRestartsHaveNoGap() {
    for (long seed = FIRST_SEED; seed < FIRST_SEED + Integer.getInteger("campaigns", 1); seed++) {
      for (var faults : List.of(Set.<Fault>of(), Set.of(Fault.ROLLING_RESTART))) {
        assertThat(withWaitingPublisher(seed, true, faults).gaps())
            .as("seed %d with %s", seed, faults)
            .isEmpty();
      }
    }
  }

  /** In each, a process returns when only some members still remember its predecessor's leave. */
  @Tag("long")
  @ParameterizedTest
  @ValueSource(longs = {339, 540})
  void aReturnAfterAPartlyForgottenLeaveCausesNoGap(long seed) {
    var faults = Set.of(Fault.ROLLING_RESTART);
    var run =
        ApplicationCampaign.run(
            seed,
            MAX_NODES,
            faults,
            cluster -> new Publishers(cluster, true, UnaryOperator.identity()));

    assertThat(run.gaps()).as("seed %d with %s", seed, faults).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void aPlantedFaultIsFound(Planted fault) {
    assertThatThrownBy(() -> stormy(1, fault::before))
        .isInstanceOf(SimulationFailure.class)
        .hasMessageContaining(fault.finding);
  }
}
