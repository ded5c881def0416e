package io.memberlist.interop;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Config;
import io.memberlist.NodeState;
import io.memberlist.internal.core.Output.SendResult;
import io.memberlist.internal.core.Protocol;
import io.memberlist.simulator.SimCluster;
import io.memberlist.simulator.network.Firewall;
import io.memberlist.simulator.node.SimNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Puts the simulator's firewalls and their counterparts in {@code nft} in front of member 0, and
 * compares what its peers meet. Members 0 and 1 run this library, 2 and 3 Go's. Suspicions outlast
 * the test, so only crash evidence can declare a member dead.
 */
class FirewallTest {

  private static final Map<Firewall, String> RULES =
      Map.of(
          Firewall.DROP, "th dport 7946 drop",
          Firewall.DROP_UDP, "udp dport 7946 drop",
          Firewall.REJECT, "th dport 7946 reject",
          Firewall.REJECT_TCP, "tcp dport 7946 tcp flags syn reject with tcp reset");

  private static final int ENDLESS_SUSPICION = 1000;

  private enum Dial {
    CONNECTED,
    REFUSED,
    TIMED_OUT;

    static Dial of(String error) {
      return error == null ? CONNECTED : error.contains("refused") ? REFUSED : TIMED_OUT;
    }
  }

  private record Effects(boolean pingIn, Dial dialIn, Dial dialOut, boolean anyoneDead) {}

  private final SoakNetwork network = new SoakNetwork();
  private final List<String> addresses = new ArrayList<>();
  private final List<AgentProcess> members = new ArrayList<>();

  FirewallTest() throws IOException {}

  @AfterEach
  void stop() throws IOException {
    members.forEach(AgentProcess::close);
    network.close();
  }

  @Test
  void theSimulatedFirewallsActLikeRealOnesAndKillNobody() {
    List.of(Kind.AGENT, Kind.AGENT, Kind.GO_0_7_0, Kind.GO_0_7_0).forEach(this::start);
    Await.until(
        "a whole cluster", () -> members.stream().allMatch(m -> m.events("join").size() == 4));

    for (var rule : Stream.of(Firewall.values()).filter(RULES::containsKey).toList()) {
      var simulated = simulate(rule);
      network.filterInput(addresses.get(0), RULES.get(rule));
      if (!simulated.pingIn && simulated.dialIn != Dial.CONNECTED) {
        awaitFailedProbeOfMember0();
      }

      assertThat(observe(members.get(1))).as("%s, from Java", rule).isEqualTo(simulated);
      assertThat(observe(members.get(2))).as("%s, from Go", rule).isEqualTo(simulated);
      assertThat(simulated.anyoneDead).as("%s", rule).isFalse();
      network.filterInput(addresses.get(0), "");
    }

    members.get(0).close();
    for (var survivor : members.subList(1, members.size())) {
      Await.until("the verdict on a real crash", () -> survivor.events("leave").size() == 1);
    }
  }

  private void start(Kind kind) {
    var address = network.add();
    var command = new ArrayList<>(network.on(address));
    command.addAll(Programs.commandLine(kind));
    command.addAll(List.of("agent", "--json", "--name", "m" + members.size(), "--bind", address));
    command.addAll(List.of("--port=7946", "--set", "SuspicionMult=" + ENDLESS_SUSPICION));
    command.addAll(List.of("--set", "TCPTimeout=2s"));
    if (!kind.isGo()) {
      command.add("--improved");
    }
    addresses.forEach(seed -> command.addAll(List.of("--join", seed)));
    addresses.add(address);
    members.add(new AgentProcess(command));
  }

  /** A rule that took a refusal for a crash would give its verdict at the end of such a probe. */
  private void awaitFailedProbeOfMember0() {
    long before = failedProbes();
    Await.until("a failed probe", () -> failedProbes() > before);
  }

  private long failedProbes() {
    return members.get(1).events("log").stream()
        .filter(event -> event.path("line").asString("").contains("Suspecting m0"))
        .count();
  }

  private Effects observe(AgentProcess peer) {
    return new Effects(
        // a ping has half a second, which a busy machine may miss
        IntStream.range(0, 3)
            .anyMatch(i -> peer.command("ping", "name", "m0").get("ok").asBoolean()),
        dial(peer, "m0"),
        dial(members.get(0), "m" + members.indexOf(peer)),
        members.stream().anyMatch(member -> !member.events("leave").isEmpty()));
  }

  private static Dial dial(AgentProcess from, String to) {
    var reply = from.command("sendReliable", "to", to, "size", 1);
    return Dial.of(reply.get("ok").asBoolean() ? null : reply.get("error").asString());
  }

  private static Effects simulate(Firewall rule) {
    var cluster =
        SimCluster.of(1)
            .nodes(4)
            .config((n, config) -> n < 2 ? config.withImprovements() : config)
            .preset(() -> Config.lan().suspicionMult(ENDLESS_SUSPICION))
            .warm();
    cluster.run(ofSeconds(3));
    IntStream.range(1, 4).forEach(peer -> cluster.network().firewall(peer, 0, rule));
    var walled = cluster.node(0);
    var peer = cluster.node(1);
    var answered = ping(peer, walled);
    var in = peer.sendReliable(walled, new byte[1]);
    var out = walled.sendReliable(peer, new byte[1]);
    cluster.run(ofSeconds(30));
    return new Effects(
        answered.get(),
        Dial.of(in.failure()),
        Dial.of(out.failure()),
        cluster.nodes().stream().anyMatch(node -> node.state().count(NodeState.DEAD) > 0));
  }

  private static AtomicBoolean ping(SimNode from, SimNode to) {
    var answered = new AtomicBoolean();
    from.ping(
        to.name(),
        to.address(),
        new Protocol.PingCallback() {
          @Override
          public void answered(long rttNanos) {
            answered.set(true);
          }

          @Override
          public void failed(SendResult sent) {}
        });
    return answered;
  }
}
