package io.memberlist.simulator.channel;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Memberlist;
import io.memberlist.NodeState;
import io.memberlist.simulator.SimCluster;
import io.memberlist.simulator.time.SimRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Rollouts with surge on a healthy network: a member leaves and goes on publishing while it
 * finishes its work, and meanwhile another one joins. {@code -Dcampaigns=1000} runs more of them.
 */
class RolloutCampaignTest {
  private static final String CHANNEL = "prices";

  static LongStream seeds() {
    return LongStream.rangeClosed(1, Integer.getInteger("campaigns", 12));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aNewcomerGetsWhatADrainingMemberPublishes(long seed) {
    var random = new SimRandom(seed, -8);
    int staying = 1 + random.nextInt(4);
    var sim = SimCluster.of(seed).nodes(staying + 2).improved().off();
    var ledger = new Ledger(sim, CHANNEL, true);

    var nodes = sim.nodes().stream().map(each -> each.memberlist(each.config())).toList();
    var channels =
        sim.nodes().stream()
            .map(each -> nodes.get(each.number()).channel(CHANNEL, ledger.handler(each)))
            .toList();
    // The old member is nobody's seed, because the others would keep contacting a seed.
    var old = sim.node(0);
    var newcomer = sim.node(staying + 1);
    nodes.subList(0, staying + 1).forEach(Memberlist::start);
    sim.running().forEach(each -> each.join(sim.node(1)));
    sim.run(ofSeconds(5));
    Runnable publish = () -> channels.get(0).send(ledger.message(old, node -> node != old, 100));
    if (random.nextBoolean()) {
      publish.run();
    }

    nodes.get(0).leave(ofSeconds(5));
    // Some stay for so long that they have stopped asking for members.
    sim.run(ofMillis(random.between(0, seed % 4 == 0 ? 200_000 : 3_000)));
    nodes.get(newcomer.number()).start();
    newcomer.join(sim.node(1));
    sim.run(ofSeconds(1));
    if (seed % 4 == 1) { // The rollout goes on, until none of the members that it knew is left.
      for (var node : nodes.subList(1, staying + 1)) {
        node.leave(ofSeconds(5));
        node.shutdown();
      }
    }
    for (int i = random.nextInt(4); i > 0; i--) {
      publish.run();
      sim.run(ofMillis(random.between(0, 1_500)));
    }
    publish.run();
    nodes.get(0).shutdown();

    sim.run(ofSeconds(70));
    assertThat(ledger.gaps()).isEmpty();
    ledger.checkNothingIsMissing();
    assertThat(newcomer.sees(old)).isNotEqualTo(NodeState.ALIVE);
  }
}
