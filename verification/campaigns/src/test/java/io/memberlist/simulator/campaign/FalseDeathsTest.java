package io.memberlist.simulator.campaign;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Named.named;

import io.memberlist.Config;
import io.memberlist.simulator.SimCluster;
import io.memberlist.simulator.network.Firewall;
import io.memberlist.simulator.network.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The additions must not kill members that the plain protocol keeps. Each seed runs one fault, in
 * which no process ends, with and without them.
 *
 * <p>Tolerance: the rules of the additions may give no verdict at all. Expired suspicions depend on
 * the order of probes, which differs between the two runs, so they may exceed the plain protocol's
 * by a tenth plus three deaths.
 */
class FalseDeathsTest {

  /** Starts a fault around node 0, and returns when it is over. */
  interface Fault extends BiConsumer<SimCluster, Duration> {}

  /** Configures the node of a number. */
  interface Variant extends BiFunction<Integer, Config.Builder, Config.Builder> {}

  private static final Variant PLAIN = (number, config) -> config;
  private static final Variant DEFAULTS = (number, config) -> config.withImprovements();
  private static final Variant MIXED =
      (number, config) -> number % 2 == 0 ? config.withImprovements() : config;

  static List<Named<Fault>> faults() {
    var faults = new ArrayList<Named<Fault>>();
    for (var rule : Firewall.values()) {
      for (var scope : FirewallScope.values()) {
        faults.add(named(rule + " " + scope, firewall(rule, scope)));
      }
    }
    faults.add(named("pause", FalseDeathsTest::pause));
    faults.add(named("two pause at once", FalseDeathsTest::twoPause));
    faults.add(named("pause while TCP is refused", FalseDeathsTest::pauseWhileTcpIsRefused));
    faults.add(named("pause behind a proxy", FalseDeathsTest::pauseBehindProxy));
    faults.add(named("proxy restarts", FalseDeathsTest::proxyRestarts));
    faults.add(named("proxy restarts, UDP is blocked", FalseDeathsTest::proxyRestartsWithoutUdp));
    faults.add(named("link is down", FalseDeathsTest::linkDown));
    faults.add(named("half of the members are cut off", FalseDeathsTest::partition));
    faults.add(named("newcomer is admitted late", FalseDeathsTest::lateAdmission));
    return faults;
  }

  private static Fault firewall(Firewall rule, FirewallScope scope) {
    return (cluster, time) -> {
      scope.apply(cluster, 0, rule);
      cluster.run(time);
      cluster.network().removeFirewalls();
    };
  }

  private static void pause(SimCluster cluster, Duration time) {
    cluster.node(0).pause(time);
    cluster.run(time);
  }

  private static void twoPause(SimCluster cluster, Duration time) {
    cluster.node(1).pause(time);
    pause(cluster, time);
  }

  private static void pauseWhileTcpIsRefused(SimCluster cluster, Duration time) {
    FirewallScope.FROM_ALL.apply(cluster, 0, Firewall.REJECT_TCP);
    pause(cluster, time);
  }

  private static void pauseBehindProxy(SimCluster cluster, Duration time) {
    cluster.network().proxy(0, Proxy.UP);
    pause(cluster, time);
  }

  private static void proxyRestarts(SimCluster cluster, Duration time) {
    cluster.network().proxy(0, Proxy.DOWN);
    cluster.run(time);
    cluster.network().proxy(0, Proxy.UP);
  }

  private static void proxyRestartsWithoutUdp(SimCluster cluster, Duration time) {
    FirewallScope.WITH_ALL.apply(cluster, 0, Firewall.DROP_UDP);
    cluster.run(ofSeconds(3L * cluster.size()));
    proxyRestarts(cluster, time);
  }

  private static void linkDown(SimCluster cluster, Duration time) {
    cluster.network().isolate(0);
    cluster.run(time);
    cluster.network().heal();
  }

  private static void partition(SimCluster cluster, Duration time) {
    var all = IntStream.range(0, cluster.size()).boxed().toList();
    int half = cluster.size() / 2;
    cluster.network().partition(all.subList(0, half), all.subList(half, all.size()));
    cluster.run(time);
    cluster.network().heal();
  }

  private static void lateAdmission(SimCluster cluster, Duration time) {
    var newcomer = cluster.addNode();
    for (int peer = 1; peer < newcomer.number(); peer++) {
      cluster.network().firewall(newcomer.number(), peer, Firewall.REJECT);
    }
    newcomer.start();
    newcomer.join(cluster.node(0));
    cluster.run(time);
    cluster.network().removeFirewalls();
  }

  /** The seeds take turns with 2 to 12 members, and with faults of 1 to 15 seconds. */
  private static Map<String, Long> deaths(Fault fault, Variant variant, int seeds) {
    int[] sizes = {2, 3, 4, 5, 8, 12};
    int[] millis = {1000, 2000, 3000, 4500, 6000, 9000, 15_000};
    var total = new TreeMap<String, Long>();
    for (int seed = 1; seed <= seeds; seed++) {
      var cluster =
          SimCluster.of(seed)
              .nodes(sizes[seed % sizes.length])
              .config(variant)
              .withoutHash()
              .warm();
      var deaths = new FalseDeaths(cluster);
      cluster.observe(deaths);
      cluster.run(ofSeconds(3));
      fault.accept(cluster, ofMillis(millis[seed % millis.length]));
      cluster.run(ofSeconds(10));
      deaths.byRule().forEach((rule, count) -> total.merge(rule, count, Long::sum));
    }
    return total;
  }

  private static void assertNoWorseThanPlain(Fault fault, Variant variant, int seeds) {
    long plain = deaths(fault, PLAIN, seeds).getOrDefault("suspicion", 0L);
    var ours = deaths(fault, variant, seeds);

    assertThat(ours.keySet()).as("seeds 1 to %d: %s", seeds, ours).isSubsetOf("suspicion");
    assertThat(ours.getOrDefault("suspicion", 0L))
        .as("seeds 1 to %d: %d deaths without the additions", seeds, plain)
        .isLessThanOrEqualTo(plain + plain / 10 + 3);
  }

  @Tag("long")
  @ParameterizedTest
  @MethodSource("faults")
  void theAdditionsKillNobodyThatThePlainProtocolKeeps(Fault fault) {
    assertNoWorseThanPlain(fault, DEFAULTS, 42);
  }

  @Tag("long")
  @ParameterizedTest
  @MethodSource("faults")
  void theAdditionsKillNobodyBesideMembersWithoutThem(Fault fault) {
    assertNoWorseThanPlain(fault, MIXED, 42);
  }

  @Test
  void aMemberCountsOnceThoughEverybodyDeclaresItDeadDuringItsPause() {
    var cluster = SimCluster.of(1).nodes(8).warm();
    var deaths = new FalseDeaths(cluster);
    cluster.observe(deaths);

    pause(cluster, ofSeconds(20));
    cluster.awaitConverged(Duration.ofMinutes(2));
    pause(cluster, ofSeconds(20));
    assertThat(deaths.byRule()).containsExactly(Map.entry("suspicion", 1L));

    cluster.awaitConverged(Duration.ofMinutes(2));
    deaths.faultBegins();
    pause(cluster, ofSeconds(20));
    cluster.node(1).kill();
    cluster.run(ofSeconds(30));
    assertThat(deaths.byRule()).containsExactly(Map.entry("suspicion", 2L));
  }
}
