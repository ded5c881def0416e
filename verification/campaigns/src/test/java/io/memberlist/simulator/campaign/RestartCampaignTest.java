package io.memberlist.simulator.campaign;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Delegate;
import io.memberlist.Tags;
import io.memberlist.internal.core.MemberEvent;
import io.memberlist.internal.table.NodeInfo;
import io.memberlist.simulator.SimCluster;
import io.memberlist.simulator.SimulationFailure;
import io.memberlist.simulator.check.Checks;
import io.memberlist.simulator.network.LinkConditions;
import io.memberlist.simulator.node.NodeObserver;
import io.memberlist.simulator.node.SimNode;
import io.memberlist.simulator.time.SimRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * Random restarts in a cluster with one seed: restarts that nobody notices, the seed away for
 * minutes, and a source of seeds that fails meanwhile. The seed must be found in seconds, and each
 * life of a member must have one join and one end at every observer. {@code -Drestarts.campaigns}
 * sets the number of runs.
 */
class RestartCampaignTest {

  @Test
  void eachLifeHasOneJoinAndOneEndAndTheSeedIsFoundAtOnce() {
    var failures = new TreeMap<Integer, String>();
    for (int seed = 1; seed <= Integer.getInteger("restarts.campaigns", 20); seed++) {
      try {
        new Run(seed).run();
      } catch (SimulationFailure e) {
        failures.put(seed, e.getMessage());
      }
    }

    assertThat(failures).as("%d failures, by seed", failures.size()).isEmpty();
  }

  private static final class Run implements NodeObserver {

    private static final int FAULTS = 6;
    private static final Duration SEED_FOUND = ofSeconds(4);

    /** A rumour that is lost everywhere waits for the periodic push/pull. */
    private static final Duration AGREED = ofMinutes(2);

    private record Life(String name, String number) {
      static Life of(SimNode node) {
        return new Life(node.name(), String.valueOf(node.lives()));
      }
    }

    private final SimRandom random;
    private final SimCluster cluster;
    private final SimNode seed;

    /** The joins and ends that each observer has heard, by the life that they concern. */
    private final Map<Life, Map<Life, List<MemberEvent.Kind>>> heard = new HashMap<>();

    /** A node that has started while the source failed cannot search until it has answered. */
    private final Set<Life> knowSeed = new HashSet<>();

    private long sourceFailsUntil;

    Run(long number) {
      random = new SimRandom(number, -1);
      cluster = SimCluster.of(number).nodes(2 + random.nextInt(7)).improved().withoutHash().off();
      seed = cluster.node(0);
      for (var node : cluster.nodes()) {
        node.reconfigure(
            config -> config.delegate(lifeOf(node)).rejoinSeeds(() -> askSource(node)));
      }
      cluster.network().conditions(LinkConditions.DEFAULT.withLoss(0.01 * random.nextInt(2)));
      cluster.observe(this);
      Checks.watch(cluster);
    }

    /** The metadata is read before the start is counted. */
    private static Delegate lifeOf(SimNode node) {
      return new Delegate() {
        @Override
        public byte[] nodeMeta(int limit) {
          int life = node.lives() + (node.running() ? 0 : 1);
          return Tags.encode(Map.of(NodeInfo.LIFE_TAG, String.valueOf(life)));
        }
      };
    }

    private boolean sourceFails() {
      return cluster.clock().now() < sourceFailsUntil;
    }

    private List<String> askSource(SimNode node) {
      if (sourceFails()) {
        throw new IllegalStateException("the registry is down");
      }
      knowSeed.add(Life.of(node));
      return List.of(seed.hostName());
    }

    @Override
    public void event(long now, SimNode observer, MemberEvent event) {
      if (event instanceof MemberEvent.Change change
          && (change.kind() == MemberEvent.Kind.JOIN || change.kind() == MemberEvent.Kind.LEAVE)) {
        var life = new Life(change.node().name(), change.node().tags().get(NodeInfo.LIFE_TAG));
        heard
            .computeIfAbsent(Life.of(observer), any -> new HashMap<>())
            .computeIfAbsent(life, any -> new ArrayList<>())
            .add(change.kind());
      }
    }

    void run() {
      cluster.nodes().stream().skip(1).forEach(this::start);
      cluster.run(upTo(random.nextBoolean() ? ofSeconds(1) : ofMinutes(4)));
      startSeed();
      for (int i = 0; i < FAULTS; i++) {
        settleAndCheck();
        if (random.chance(0.4)) {
          sourceFailsUntil = cluster.clock().now() + upTo(ofMinutes(8)).toNanos();
        }
        if (random.chance(0.3)) {
          end(seed);
          cluster.run(ofMinutes(2).plus(upTo(ofMinutes(4))));
          startSeed();
        } else {
          restartQuickly(cluster.node(random.nextInt(cluster.size())));
        }
      }
      settleAndCheck();
    }

    private Duration upTo(Duration limit) {
      return ofMillis(random.between(1, limit.toMillis()));
    }

    private void start(SimNode node) {
      node.start();
      node.join(sourceFails() ? List.of() : askSource(node), ofSeconds(10));
    }

    private void startSeed() {
      boolean known = knowSeed.containsAll(cluster.running().stream().map(Life::of).toList());
      start(seed);
      if (known) {
        cluster.runUntil(() -> seed.view().numMembers() > 1, SEED_FOUND);
      } else {
        cluster.run(Duration.ofNanos(Math.max(0, sourceFailsUntil - cluster.clock().now())));
      }
    }

    private void end(SimNode node) {
      if (random.chance(0.3)) {
        cluster.runUntil(node.leave()::done, ofMinutes(1));
      }
      if (random.nextBoolean()) {
        node.kill();
      } else {
        node.powerOff();
      }
    }

    /** The others go on probing the node, so it finds them even if it has no seed. */
    private void restartQuickly(SimNode node) {
      node.powerOff();
      cluster.run(upTo(ofSeconds(2)));
      start(node);
      cluster.runUntil(() -> node.view().numMembers() > 1, ofSeconds(15));
    }

    private void settleAndCheck() {
      cluster.awaitConverged(AGREED);
      cluster.run(ofSeconds(20).plus(upTo(ofSeconds(20))));
      cluster.awaitConverged(AGREED);
      var current = cluster.nodes().stream().map(Life::of).toList();
      for (var observer : current) {
        var events = heard.get(observer);
        current.forEach(life -> events.putIfAbsent(life, new ArrayList<>()));
        events.forEach((life, kinds) -> {
          var expected =
              current.contains(life)
                  ? List.of(MemberEvent.Kind.JOIN)
                  : List.of(MemberEvent.Kind.JOIN, MemberEvent.Kind.LEAVE);
          if (!kinds.equals(expected)) {
            throw cluster.failure(observer + " has heard " + kinds + " of " + life);
          }
        });
      }
    }
  }
}
