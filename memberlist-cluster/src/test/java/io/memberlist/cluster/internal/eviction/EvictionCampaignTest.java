package io.memberlist.cluster.internal.eviction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.memberlist.internal.wire.NodeAddress;
import io.memberlist.simulator.SimCluster;
import io.memberlist.simulator.campaign.ApplicationCampaign;
import io.memberlist.simulator.campaign.Fault;
import io.memberlist.simulator.campaign.Instance;
import io.memberlist.simulator.campaign.Scenario;
import io.memberlist.simulator.network.NetworkObserver;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Evictions under all faults of channels. {@code -Dcampaigns=1000} runs more seeds, from {@code
 * -Dfirst.seed} on.
 */
@Tag("long")
class EvictionCampaignTest {

  private static final int MOST_NODES = 8;
  private static final Set<Fault> ALL = EnumSet.allOf(Fault.class);

  /** After a crash all caches are cleared, which would hide what the network has cost. */
  private static final Set<Fault> WITHOUT_CRASHES =
      EnumSet.complementOf(EnumSet.of(Fault.KILL, Fault.POWER_OFF, Fault.NODE_RESTART));

  static LongStream seeds() {
    long first = Long.getLong("first.seed", 1);
    return LongStream.range(first, first + Long.getLong("campaigns", 10));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void noEntryStaysStaleAndEvictionsCostAboutAsMuchAsEvents(long seed) {
    var faults = seed % 2 == 0 ? ALL : WITHOUT_CRASHES;

    var evictions = run(seed, faults, true);
    var events = run(seed, faults, false);

    evictions.assertFresh();
    assertThat(evictions.packets).as("seed %d", seed).isLessThan(3 * events.packets);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void rollingRestartsUnderTheSameNamesClearNothing(long seed) {
    var rows = run(seed, EnumSet.of(Fault.ROLLING_RESTART), true);

    rows.assertFresh();
    assertThat(rows.processes.values()).as("seed %d", seed).flatMap(each -> each.clears).isEmpty();
  }

  @Test
  void theCheckFindsInstancesThatIgnoreWhatTheyHear() {
    assertThatThrownBy(run(1, Set.of(), false)::assertFresh).hasMessageContaining("stale");
  }

  private static Rows run(long seed, Set<Fault> faults, boolean evictions) {
    return ApplicationCampaign.run(seed, MOST_NODES, faults, all -> new Rows(all, evictions));
  }

  /** Each change is of a new row that all have just read, so no later eviction hides a loss. */
  private static final class Rows implements Scenario, NetworkObserver {

    private final SimCluster cluster;
    private final boolean evictions;
    private final SplittableRandom random;
    private final Map<Instance, Caching> processes = new LinkedHashMap<>();
    private boolean writing = true;
    private int rows;
    long packets;

    Rows(SimCluster cluster, boolean evictions) {
      this.cluster = cluster;
      this.evictions = evictions;
      this.random = new SplittableRandom(cluster.seed());
      cluster.observe(this);
      cluster.clock().after(Duration.ofSeconds(1), this::write);
    }

    @Override
    public void launch(Instance instance) {
      processes.put(instance, new Caching(instance.memberlist(), evictions));
    }

    /** What a node had not delivered before its restart, no remaining one has heard. */
    @Override
    public void started(Instance instance) {
      var process = processes.get(instance);
      process.heard.removeAll(process.written);
    }

    private List<Instance> running() {
      return processes.keySet().stream().filter(Instance::running).toList();
    }

    private void write() {
      var writers = running().stream().filter(each -> !each.stalled()).toList();
      if (!writers.isEmpty()) {
        var row = Integer.toString(++rows);
        running().forEach(each -> processes.get(each).cached.add(row));
        processes.get(writers.get(random.nextInt(writers.size()))).change("prices", row);
      }
      if (writing) {
        cluster.clock().after(Duration.ofMillis(random.nextInt(2000)), this::write);
      }
    }

    @Override
    public void faultsEnded() {
      writing = false;
    }

    @Override
    public void packetSent(long now, int from, NodeAddress to, byte[] buffer, int length) {
      packets++;
    }

    /** An eviction that no remaining instance has heard is a documented limit. */
    void assertFresh() {
      var heard = new HashSet<String>();
      running().forEach(each -> heard.addAll(processes.get(each).heard));
      for (var each : running()) {
        assertThat(processes.get(each).cached.stream().filter(heard::contains))
            .as("stale rows of %s, seed %d", each, cluster.seed())
            .isEmpty();
      }
    }
  }
}
