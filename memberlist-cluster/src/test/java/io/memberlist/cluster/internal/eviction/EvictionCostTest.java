package io.memberlist.cluster.internal.eviction;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Config;
import io.memberlist.metrics.Metric;
import io.memberlist.test.Notice;
import io.memberlist.test.VirtualCluster;
import io.memberlist.test.VirtualNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What disturbances cost in packets and clears. {@code -Dmembers=300} takes a larger cluster. */
@Tag("long")
class EvictionCostTest {

  private static final int MEMBERS = Integer.getInteger("members", 30);
  private static final long SEED = Long.getLong("first.seed", 1);

  enum Disturbance {
    LEAVE,
    CRASH,
    PAUSE,
    CUT_OF_A_THIRD
  }

  @Test
  void aDisturbanceCostsAtMostThreeTimesThePacketsOfEvents() {
    var events = packets(false);
    var evictions = packets(true);

    for (var each : Disturbance.values()) {
      System.out.printf(
          "packets, %d members, %s: events %d, evictions %d%n",
          MEMBERS, each, events.get(each), evictions.get(each));
      assertThat(evictions.get(each))
          .as("%s, seed %d", each, SEED)
          .isLessThanOrEqualTo(3 * events.get(each));
    }
  }

  /** One cluster suffers all in turn. Each is counted until ten seconds after its end. */
  private static Map<Disturbance, Long> packets(boolean evictions) {
    var packets = new EnumMap<Disturbance, Long>(Disturbance.class);
    try (var fleet = new Fleet(MEMBERS, evictions)) {
      fleet.evictEverywhere();
      for (var disturbance : Disturbance.values()) {
        long before = fleet.packets();
        disturb(fleet.cluster, disturbance);
        fleet.cluster.advance(ofSeconds(10));
        packets.put(disturbance, fleet.packets() - before);
        if (disturbance == Disturbance.LEAVE) {
          assertThat(fleet.clears()).as("a leave is no failure, seed %d", SEED).isEmpty();
        }
      }
    }
    return packets;
  }

  private static void disturb(VirtualCluster cluster, Disturbance disturbance) {
    var victim = cluster.nodes().get(MEMBERS - 1 - disturbance.ordinal());
    switch (disturbance) {
      case LEAVE -> {
        victim.memberlist().leave(ofSeconds(5));
        victim.memberlist().shutdown();
      }
      case CRASH -> victim.kill();
      case PAUSE -> {
        victim.pause(ofSeconds(10));
        cluster.advance(ofSeconds(10));
      }
      case CUT_OF_A_THIRD -> {
        cluster.partition(
            cluster.nodes().stream()
                .limit(MEMBERS / 3)
                .map(VirtualNode::name)
                .toArray(String[]::new));
        cluster.advance(ofSeconds(4));
        cluster.heal();
      }
    }
  }

  @Test
  void anIdleMemberSendsTwoPacketsASecond() {
    try (var fleet = new Fleet(10, true)) {
      fleet.evictEverywhere();
      fleet.cluster.advance(ofSeconds(10));
      long before = fleet.packets();

      fleet.cluster.advance(ofSeconds(60));

      assertThat((fleet.packets() - before) / 600.0).isLessThan(2.05);
      assertThat(fleet.clears()).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3, 5, 30})
  void anOutageOfThreeSecondsClearsEachCacheAtMostOnce(int members) {
    try (var fleet = new Fleet(members, true)) {
      fleet.evictEverywhere();

      fleet.outage(ofSeconds(3));
      fleet.cluster.advance(ofSeconds(30));

      // Gossip may declare a member dead after the outage, and then its loss needs a clear too.
      var failed =
          fleet.cluster.history().of(Notice.Kind.FAILED).all().stream()
              .map(notice -> "prices: " + notice.subject().name() + " ")
              .collect(toSet());
      assertThat(failed).as("seed %d", SEED).hasSizeLessThan(2);
      for (var process : fleet.processes.values()) {
        assertThat(process.clears)
            .as("seed %d", SEED)
            .filteredOn(c -> c.startsWith("prices") && failed.stream().noneMatch(c::startsWith))
            .hasSizeLessThan(2);
      }
    }
  }

  /** The successor joins after the leave, while requests still run and evict. */
  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void twoHundredJoinsAndLeavesWithDrainingRequestsClearNothing(int staying) {
    try (var fleet = new Fleet(staying + 1, true)) {
      var running = new ArrayList<>(fleet.cluster.nodes());
      for (int round = 0; round < 100; round++) {
        var old = running.remove(0);
        if (round % 3 == 0) {
          fleet.change(old);
        }
        old.memberlist().leave(ofSeconds(5));
        fleet.cluster.advance(ofMillis(round % 4 * 400));
        var successor = fleet.add("new-" + round);
        successor.memberlist().start();
        successor.memberlist().join(List.of(running.get(0).name()));
        running.add(successor);
        for (int request = 0; request < round % 5; request++) {
          fleet.cluster.advance(ofMillis(600));
          fleet.change(old);
        }
        old.memberlist().shutdown();
        fleet.cluster.advance(ofSeconds(1));

        assertThat(fleet.clears()).as("round %d", round).isEmpty();
        running.forEach(each -> assertThat(fleet.processes.get(each).cached).isEmpty());
      }
    }
  }

  private static final class Fleet implements AutoCloseable {

    final VirtualCluster cluster;
    final Map<VirtualNode, Caching> processes = new LinkedHashMap<>();
    private final boolean evictions;
    private int rows;

    Fleet(int members, boolean evictions) {
      this.evictions = evictions;
      cluster =
          VirtualCluster.of(SEED).preset(() -> Config.lan().withImprovements()).nodes(0).off();
      for (int i = 0; i < members; i++) {
        var node = add("node-" + i).memberlist();
        node.start();
        if (i > 0) {
          node.join(List.of("node-0"));
        }
      }
      cluster.awaitConverged();
    }

    VirtualNode add(String name) {
      var node = cluster.add(name);
      processes.put(node, new Caching(node.memberlist(), evictions));
      return node;
    }

    void change(VirtualNode writer) {
      var row = Integer.toString(++rows);
      processes.forEach((node, process) -> {
        if (node.running()) {
          process.cached.add(row);
        }
      });
      processes.get(writer).change("prices", row);
    }

    /** Gives every member a counter of each cache on every other, and lets the links rest. */
    void evictEverywhere() {
      for (var process : processes.values()) {
        process.names().forEach(cache -> process.change(cache, "1"));
        cluster.advance(ofMillis(20));
      }
      cluster.advance(ofSeconds(10));
    }

    void outage(Duration length) {
      cluster.nodes().forEach(node -> cluster.partition(node.name()));
      cluster.advance(length);
      cluster.heal();
    }

    List<String> clears() {
      return processes.values().stream().flatMap(process -> process.clears.stream()).toList();
    }

    long packets() {
      return Stream.of(
              Metric.MESSAGES_SENT_PROBE,
              Metric.MESSAGES_SENT_GOSSIP,
              Metric.MESSAGES_SENT_APPLICATION)
          .flatMap(kind -> cluster.nodes().stream().map(n -> n.memberlist().statistics().get(kind)))
          .mapToLong(Long::longValue)
          .sum();
    }

    @Override
    public void close() {
      cluster.close();
    }
  }
}
