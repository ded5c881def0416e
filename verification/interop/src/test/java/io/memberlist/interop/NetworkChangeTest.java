package io.memberlist.interop;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Nodes that listen on all addresses and find out by themselves which one to announce, on machines
 * whose networks come, go and mislead.
 */
class NetworkChangeTest {

  private static final String OPTIONS =
      "--preset=local --improved --set=rejoin.interval=2s --set=DeadNodeReclaimTime=1s";
  private static final String JOINING = OPTIONS + " --join=10.9.0.1";

  private final TwoMachines machines = new TwoMachines();
  private final AgentProcess a;

  NetworkChangeTest() {
    machines.ip("a", "addr add 10.9.0.1/24 dev eth0");
    a = machines.node("a", OPTIONS);
  }

  @AfterEach
  void end() {
    machines.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " --advertise-network=10.9.0.0/24"})
  void aNodeThatStartsBeforeItsNetworkJoinsOnceThatIsThere(String asked) {
    machines.node("b", JOINING + asked);

    machines.ip("b", "addr add 10.9.0.2/24 dev eth0");

    awaitAtA("join", "10.9.0.2");
    assertThat(a.events("join")).as("a and b, once").hasSize(2);
  }

  @Test
  void aVpnAsDefaultRouteIsNotTheWayToTheNeighbours() {
    vpn();
    machines.ip("b", "addr add 10.9.0.2/24 dev eth0");

    machines.node("b", JOINING);

    awaitAtA("join", "10.9.0.2");
  }

  @Test
  void aNetworkThatIsConnectedLaterLeadsToTheCluster() {
    vpn();
    var b = machines.node("b", JOINING);
    assertThat(b.ready().get("addr").asString()).isEqualTo("10.8.0.6");

    machines.ip("b", "addr add 10.9.0.2/24 dev eth0");

    awaitAtA("join", "10.9.0.2");
  }

  @Test
  void aNodeComesBackWithAnotherAddressAfterItWasTakenForDead() {
    machines.ip("b", "addr add 10.9.0.2/24 dev eth0");
    machines.node("b", JOINING);
    awaitAtA("join", "10.9.0.2");

    machines.ip("b", "addr del 10.9.0.2/24 dev eth0");
    awaitAtA("leave", "10.9.0.2");
    machines.ip("b", "addr add 10.9.0.77/24 dev eth0");

    awaitAtA("join", "10.9.0.77");
  }

  @Test
  void packetsThatAreLongerThanTheNetworkTakesAreWarnedOf() {
    machines.ip("b", "link set eth0 mtu 1280");
    machines.ip("b", "addr add 10.9.0.2/24 dev eth0");

    awaitLog(machines.node("b", OPTIONS), "memberlist.udp-buffer-size) to 1232");
  }

  @Test
  void whoForbidsIpv6WhereThereIsNothingElseIsTold() {
    machines.ip("b", "addr add fd00::2/64 dev eth0 nodad");

    var b = machines.node("b", OPTIONS, "-Djava.net.preferIPv4Stack=true");

    awaitLog(b, "-Djava.net.preferIPv4Stack=true keeps IPv6 addresses from being used");
  }

  @Test
  void anAgentOnLoopbackNamesItsOptionInTextAndKeepsItsJson() {
    machines.ip("b", "addr add 10.9.0.2/24 dev eth0");

    try (var text = new ExternalProcess("agent", machines.agentCommand("b", "--join=10.9.0.1"));
        var json = new AgentProcess(machines.agentCommand("b", "--join=10.9.0.1", "--json"))) {
      Await.until("the join fails", () -> text.log().contains("that they can reach"));
      var joined = json.await("joined", Await.LIMIT, each -> AgentProcess.isEvent(each, "joined"));

      assertThat(text.log())
          .contains("change --bind from 127.0.0.1 to 0.0.0.0")
          .doesNotContain("memberlist.bind-addr");
      assertThat(joined.get("error").asString())
          .contains("change bindAddr (memberlist.bind-addr) from 127.0.0.1 to 0.0.0.0");
    }
  }

  private static void awaitLog(AgentProcess node, String text) {
    node.await(
        "log: " + text,
        Await.LIMIT,
        event -> AgentProcess.isEvent(event, "log") && event.toString().contains(text));
  }

  /** A network through which b would send whatever has no other way. */
  private void vpn() {
    machines.ip("b", "link add tun0 type veth peer name far-end");
    machines.ip("b", "addr add 10.8.0.6/24 dev tun0");
    machines.ip("b", "link set tun0 up");
    machines.ip("b", "link set far-end up");
    machines.ip("b", "route add default via 10.8.0.1");
  }

  private void awaitAtA(String event, String address) {
    a.await(
        "a tells of the " + event + " of b at " + address,
        Await.LIMIT,
        each ->
            AgentProcess.isEvent(each, event)
                && each.at("/node/name").asString().equals("b")
                && each.at("/node/addr").asString().equals(address));
  }
}
