package io.memberlist.internal.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Memberlist;
import io.memberlist.NodeState;
import io.memberlist.internal.wire.Alive;
import io.memberlist.internal.wire.IndirectPing;
import io.memberlist.internal.wire.NodeAddress;
import io.memberlist.internal.wire.Ping;
import io.memberlist.internal.wire.Suspect;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Probes over real sockets. The tests in {@code internal.core} check their exact times. */
@Tag("long")
@Tag("sockets")
class ProbeSocketsTest {

  private static final byte[] OLD = {};

  @RegisterExtension final Nodes nodes = new Nodes();

  private final List<RawMember> members = new ArrayList<>();

  /** Time enough for nacks on a busy machine. */
  private Memberlist prober() {
    return nodes.start(
        "m1",
        c ->
            c.probeInterval(Duration.ofSeconds(1))
                .probeTimeout(Duration.ofMillis(300))
                .suspicionMult(100)
                .enableCompression(false));
  }

  private RawMember member(Memberlist node, String name, byte[] versions) throws IOException {
    return member(node, name, versions, member -> {});
  }

  /** Sets the member up before it is introduced, because the first probe may follow at once. */
  private RawMember member(Memberlist node, String name, byte[] versions, Consumer<RawMember> setUp)
      throws IOException {
    var member = new RawMember(name);
    members.add(member);
    setUp.accept(member);
    member.introduce(node, versions);
    return member;
  }

  @AfterEach
  void close() throws IOException {
    for (var member : members) {
      member.close();
    }
  }

  private static void becomes(Memberlist node, String name, NodeState state) {
    Nodes.eventually(() -> node.node(name).orElseThrow().state() == state);
  }

  /** Counts only the requests of the target's first probe, because further probes keep coming. */
  private static void assertEachIsAskedOnceToPing(RawMember target, RawMember... relays) {
    Nodes.eventually(() -> !target.heard(Ping.class).isEmpty());
    int seqNo = target.heard(Ping.class).get(0).seqNo();
    for (var relay : relays) {
      Nodes.eventually(() -> !requests(relay, seqNo).isEmpty());
      assertThat(requests(relay, seqNo))
          .extracting(IndirectPing::node)
          .containsExactly(target.name);
    }
  }

  private static List<IndirectPing> requests(RawMember relay, int seqNo) {
    return relay.heard(IndirectPing.class).stream().filter(ping -> ping.seqNo() == seqNo).toList();
  }

  @Test
  void aNodeThatAnswersStaysAliveWithVersionsOrWithout() throws IOException {
    var m1 = prober();
    var m2 = member(m1, "m2", RawMember.NEWEST);
    var m3 = member(m1, "m3", OLD);

    for (var member : List.of(m2, m3)) {
      Nodes.eventually(() -> !member.heard(Ping.class).isEmpty());
      Nodes.eventually(() -> m1.node(member.name).orElseThrow().lastRtt() != null);
      assertThat(m1.node(member.name).orElseThrow().state()).isEqualTo(NodeState.ALIVE);
    }
  }

  @Test
  void withoutAckAllOthersAreAskedAndTheirNacksKeepTheHealth() throws IOException {
    var m1 = prober();
    var m2 = member(m1, "m2", RawMember.NEWEST);
    var m3 = member(m1, "m3", RawMember.NEWEST);
    var m4 = member(m1, "m4", RawMember.NEWEST, member -> member.acks = false);

    becomes(m1, "m4", NodeState.SUSPECT);

    assertThat(m1.healthScore()).isZero();
    assertEachIsAskedOnceToPing(m4, m2, m3);
  }

  @Test
  void aSuspectIsToldWithItsPingAndObjects() throws IOException {
    var m1 = prober();
    var m2 = nodes.start("m2", c -> c.probeInterval(Duration.ZERO));
    var teller = new RawMember("teller");
    members.add(teller);
    teller.say(m1, alive(m2));
    Nodes.members(m1, 2);
    teller.say(m1, new Suspect(1, "m2", "teller"));

    Nodes.eventually(() -> {
      var seen = m1.node("m2").orElseThrow();
      return seen.state() == NodeState.ALIVE && seen.incarnation() == 2;
    });
    assertThat(m2.localNode().incarnation()).isEqualTo(2);
  }

  private static Alive alive(Memberlist node) {
    var self = node.localNode();
    var address = new NodeAddress(self.addressBytes(), self.port());
    return new Alive(1, self.name(), address, null, RawMember.NEWEST);
  }

  @Test
  void aMissingNackCostsAPointWhichAnAnswerGivesBack() throws IOException {
    var m1 = prober();
    var m2 = relay(m1, "m2", RawMember.NEWEST);
    var m3 = relay(m1, "m3", RawMember.NEWEST);
    m3.nacks = false;
    var m4 = member(m1, "m4", RawMember.NEWEST, member -> member.acks = false);

    Nodes.eventually(() -> m1.healthScore() == 1);
    assertThat(m1.node("m4").orElseThrow().state()).isEqualTo(NodeState.SUSPECT);
    assertEachIsAskedOnceToPing(m4, m2, m3);

    m2.release();
    m3.release();
    Nodes.eventually(() -> m1.healthScore() == 0);
  }

  /** Does not answer its own probe before a test has seen what the one before did. */
  private RawMember relay(Memberlist node, String name, byte[] versions) throws IOException {
    return member(node, name, versions, relay -> relay.holdsAcksAfterRequest = true);
  }

  @Test
  void withoutVersionsNoNacksAreAskedForAndAFailureCostsAPoint() throws IOException {
    var m1 = prober();
    var m2 = relay(m1, "m2", OLD);
    var m3 = relay(m1, "m3", OLD);
    var m4 = member(m1, "m4", OLD, member -> member.acks = false);

    Nodes.eventually(() -> m1.healthScore() == 1);

    assertThat(m1.node("m4").orElseThrow().state()).isEqualTo(NodeState.SUSPECT);
    assertEachIsAskedOnceToPing(m4, m2, m3);
    assertThat(m2.heard(IndirectPing.class)).noneMatch(IndirectPing::nack);
    assertThat(m3.heard(IndirectPing.class)).noneMatch(IndirectPing::nack);
  }

  @Test
  void aNodeThatAnswersAStreamStaysAliveUntilThatIsClosedAsWell() throws IOException {
    var m1 = prober();
    var m2 = member(m1, "m2", RawMember.NEWEST);
    var m4 =
        member(
            m1,
            "m4",
            RawMember.NEWEST,
            member -> {
              member.acks = false;
              member.streamAcks = true;
            });

    Nodes.eventually(() -> m4.heard(Ping.class).size() >= 2);
    assertThat(m1.node("m4").orElseThrow().state()).isEqualTo(NodeState.ALIVE);
    assertEachIsAskedOnceToPing(m4, m2);

    m4.streamAcks = false;
    becomes(m1, "m4", NodeState.SUSPECT);
  }
}
