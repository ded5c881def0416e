package io.memberlist.simulator.behaviour;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.AliveDelegate;
import io.memberlist.Keyring;
import io.memberlist.NodeState;
import io.memberlist.VetoException;
import io.memberlist.internal.wire.NodeAddress;
import io.memberlist.internal.wire.Ping;
import io.memberlist.metrics.Metric;
import io.memberlist.simulator.SimCluster;
import io.memberlist.simulator.network.NetworkObserver;
import io.memberlist.simulator.network.StreamFailure;
import io.memberlist.simulator.node.SimNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The only seed is restarted, and knows no address but its own. */
class SeedRestartTest {

  private static final String HOST = "seed.example";
  private static final Duration FOUND = ofSeconds(2);

  enum Ending {
    LEAVE,
    KILL,
    POWER_OFF
  }

  private static SimCluster cluster(long seed, int size) {
    var cluster =
        SimCluster.of(seed)
            .nodes(size)
            .improved()
            .config(config -> config.deadNodeReclaimTime(ofSeconds(10)))
            .started();
    cluster.world().names().put(HOST, List.of(cluster.node(0).address()));
    cluster.nodes().forEach(node -> node.join(List.of(HOST), ofSeconds(10)));
    cluster.awaitConverged(ofMinutes(1));
    cluster.run(ofSeconds(10));
    return cluster;
  }

  private static SimNode end(SimCluster cluster, Ending ending) {
    var seed = cluster.node(0);
    if (ending == Ending.LEAVE) {
      seed.leave();
      cluster.run(ofSeconds(1));
    }
    if (ending == Ending.POWER_OFF) {
      seed.powerOff();
    } else {
      seed.kill();
    }
    return seed;
  }

  private static void assertFound(SimCluster cluster, SimNode seed) {
    cluster.runUntil(() -> seed.state().members() == cluster.running().size(), FOUND);
  }

  @ParameterizedTest
  @CsvSource({
    "2, KILL, 0",
    "12, KILL, 0",
    "2, LEAVE, 0",
    "2, LEAVE, 118",
    "2, KILL, 3",
    "2, KILL, 119",
    "2, POWER_OFF, 3",
    "2, POWER_OFF, 60",
    "12, LEAVE, 5",
    "12, KILL, 40",
    "12, POWER_OFF, 3",
    "12, POWER_OFF, 119",
    "2, LEAVE, 130",
    "3, KILL, 600",
    "12, POWER_OFF, 600",
    "2, POWER_OFF, 0",
    "3, POWER_OFF, 0"
  })
  void aSeedThatReturnsIsFoundInTwoSeconds(int size, Ending ending, int seconds) {
    for (int run = 1; run <= 3; run++) {
      var cluster = cluster(run, size);
      var seed = end(cluster, ending);
      cluster.run(ofSeconds(seconds).plusMillis(270L * (run - 1)));

      seed.start();

      assertFound(cluster, seed);
      cluster.awaitConverged(FOUND);
    }
  }

  @ParameterizedTest
  @EnumSource
  void theHostNameMayVanishAndComeBackWithAnotherAddress(Ending ending) {
    var cluster = cluster(1, 5);
    cluster.world().names().put(HOST, List.of());
    var seed = end(cluster, ending);
    cluster.run(ofSeconds(50));

    seed.move(cluster.newAddress());
    cluster.world().names().put(HOST, List.of(seed.address()));
    seed.start();

    assertFound(cluster, seed);
    cluster.awaitConverged(FOUND);
  }

  @ParameterizedTest
  @CsvSource({"70, 0", "600, 2"})
  void aSeedMayGoOnAnsweringLongAfterItHasLeft(int answering, int away) {
    var cluster = cluster(1, 2);
    var seed = cluster.node(0);
    seed.leave();
    cluster.run(ofSeconds(answering).plus(ofMillis(500)));

    seed.kill();
    cluster.run(ofSeconds(away));
    seed.start();

    assertFound(cluster, seed);
  }

  @Test
  void aFewMembersSearchAndStopOnceTheSeedIsBack() {
    var cluster = cluster(1, 30);
    var seed = end(cluster, Ending.LEAVE);
    var dials = new AtomicInteger();
    cluster.observe(
        new NetworkObserver() {
          @Override
          public void streamFailed(long now, int from, NodeAddress to, StreamFailure why) {
            dials.addAndGet(to.equals(seed.address()) ? 1 : 0);
          }
        });

    cluster.run(ofMinutes(2));
    assertThat(dials.get()).as("about 4 a second, and 4 rounds of 29").isBetween(480, 720);
    dials.set(0);
    cluster.run(ofMinutes(2));
    assertThat(dials.get()).isBetween(480, 720);

    seed.start();
    cluster.run(ofMinutes(1));
    long streams = seed.count(Metric.TCP_ACCEPT);
    cluster.run(ofMinutes(2));
    assertThat(seed.count(Metric.TCP_ACCEPT) - streams).isLessThan(40);
  }

  @Test
  void aSeedThatStartsLateIsFoundInTwoSeconds() {
    var cluster = SimCluster.of(1).nodes(3).improved().off();
    var seed = cluster.node(0);
    for (var early : cluster.nodes().subList(1, 3)) {
      early.start();
      early.join(seed);
    }
    cluster.run(ofMinutes(5));

    seed.start();

    assertFound(cluster, seed);
  }

  @Test
  void aSeedThatIsGoneForGoodCostsItsSourceOnlyTheRegularRounds() {
    var calls = new AtomicInteger();
    var cluster = SimCluster.of(1).nodes(2).improved().off();
    var seeds = List.of(cluster.node(0).address().toString());
    cluster
        .node(1)
        .reconfigure(config ->
            config.rejoinSeeds(() -> {
              calls.incrementAndGet();
              return seeds;
            }));
    cluster.startAll();
    cluster.node(0).join(cluster.node(1));
    cluster.awaitConverged(FOUND);
    var seed = end(cluster, Ending.LEAVE);
    cluster.run(ofSeconds(125));

    calls.set(0);
    cluster.run(ofMinutes(10));

    assertThat(calls.get()).isBetween(18, 23);
    seed.start();
    assertFound(cluster, seed);
  }

  @ParameterizedTest
  @CsvSource({"35, 4", "50, 4", "300, 35"})
  void aNodeThatStartsWhileItsSourceFailsJoinsSoonAfterItAnswers(int failing, int found) {
    var cluster = SimCluster.of(1).nodes(2).improved().off();
    var calls = new AtomicInteger();
    Supplier<List<String>> source =
        () -> {
          calls.incrementAndGet();
          if (cluster.clock().now() < ofSeconds(failing).toNanos()) {
            throw new IllegalStateException("the registry is down");
          }
          return List.of(cluster.node(0).address().toString());
        };
    cluster.node(1).reconfigure(config -> config.rejoinSeeds(source::get));
    cluster.startAll();

    cluster.node(1).join();
    cluster.run(ofSeconds(failing));

    cluster.awaitConverged(ofSeconds(found));
    assertThat(calls.get()).as("20 in the first minute, and the regular rounds").isLessThan(34);
  }

  @Test
  void aSeedThatTheSourceNamesOnlyAfterItHasGoneIsFoundInTwoSeconds() {
    var cluster = SimCluster.of(1).nodes(2).improved().off();
    var named = new ArrayList<String>();
    cluster.node(1).reconfigure(config -> config.rejoinSeeds(() -> named));
    cluster.startAll();
    cluster.node(0).join(cluster.node(1));
    cluster.awaitConverged(FOUND);
    var seed = end(cluster, Ending.LEAVE);
    cluster.run(ofMinutes(3));

    named.add(seed.address().toString());
    cluster.run(ofSeconds(45));
    seed.start();

    assertFound(cluster, seed);
  }

  @Test
  void aSeedWithAnotherKeyIsNotSearchedFor() {
    var cluster = SimCluster.of(1).nodes(2).improved().off();
    var seed = cluster.node(0);
    seed.reconfigure(config -> config.keyring(Keyring.of(new byte[16])));
    cluster.node(1).reconfigure(config -> config.keyring(Keyring.of(new byte[32])));
    cluster.startAll();

    cluster.node(1).join(seed);
    cluster.run(ofMinutes(5));

    assertThat(seed.count(Metric.TCP_ACCEPT)).as("about 10 regular rounds").isLessThan(40);
  }

  @Test
  void aLoneNodeDoesNotJoinAStrangerThatOnlyPingsIt() {
    var cluster = SimCluster.of(1).nodes(2).improved().off();
    var lone = cluster.node(0);
    var stranger = cluster.node(1);
    // Like a monitor, it takes no notice of the rumour that comes with an ack.
    AliveDelegate onlyItself =
        node -> {
          if (!node.name().equals(stranger.name())) {
            throw new VetoException("no member");
          }
        };
    stranger.reconfigure(config -> config.alive(onlyItself));
    cluster.startAll();

    for (int i = 1; i <= 20; i++) {
      lone.learn(new Ping(i, lone.name(), stranger.address(), stranger.name()), stranger);
      cluster.run(ofSeconds(1));
    }

    assertThat(cluster.nodes()).allMatch(node -> node.state().size() == 1);
    assertThat(stranger.count(Metric.TCP_ACCEPT)).isEqualTo(5);
  }

  @Test
  void theSearchEndsAtOnceIfAllSeedsAreMembers() {
    var lookups = new AtomicInteger();
    var cluster = SimCluster.of(1).nodes(3).improved().off();
    var seeds = List.of(cluster.node(0).address().toString());
    cluster
        .node(1)
        .reconfigure(config ->
            config.rejoinSeeds(() -> {
              lookups.incrementAndGet();
              return seeds;
            }));
    cluster.startAll();
    cluster.nodes().forEach(node -> node.join(cluster.node(0)));
    cluster.awaitConverged(ofSeconds(2));

    cluster.node(2).leave();
    cluster.run(ofSeconds(10));

    assertThat(cluster.node(1).sees(cluster.node(2))).isEqualTo(NodeState.LEFT);
    assertThat(lookups).hasValue(1);
  }
}
