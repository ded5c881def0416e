package io.memberlist.internal.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.NodeState;
import io.memberlist.internal.core.RecordingOutput.PushPull;
import io.memberlist.internal.log.LogEvent;
import io.memberlist.internal.log.LogEvent.Level;
import io.memberlist.internal.wire.Dead;
import io.memberlist.internal.wire.NodeAddress;
import io.memberlist.internal.wire.PushNodeState;
import io.memberlist.internal.wire.RemoteState;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A node that joins while the members still reserve its name for its former address. */
class NameClaimTest {

  private static final Duration ROUND = Duration.ofSeconds(2);
  private static final NodeAddress FORMER = ProtocolFixture.addressOf("former");
  private static final PushNodeState PEER =
      record("peer", ProtocolFixture.addressOf("peer"), NodeState.ALIVE);
  private static final PushNodeState RESERVED = record("me", FORMER, NodeState.DEAD);
  private static final PushNodeState LISTED =
      record("me", MembershipFixture.OWN_ADDRESS, NodeState.ALIVE);

  private ProtocolFixture node = node(true);

  private static ProtocolFixture node(boolean resync) {
    return ProtocolFixture.quiet(c -> c.join(c.build().join().withResync(resync)));
  }

  private static PushNodeState record(String name, NodeAddress address, NodeState state) {
    byte[] versions = {1, 5, 2, 0, 0, 0};
    return new PushNodeState(name, address, null, 1, state.ordinal(), versions);
  }

  private void joins(PushNodeState own) {
    node.protocol.join(new RemoteState(true, List.of(PEER, own), null), true, h -> {}, node.now);
  }

  private void isAnswered(PushNodeState own) {
    node.protocol.merge(new RemoteState(false, List.of(PEER, own), null), node.now);
  }

  private void isRefusedFor(int rounds) {
    for (int i = 0; i < rounds; i++) {
      node.pass(ROUND);
      isAnswered(RESERVED);
    }
  }

  private long incarnation() {
    return node.protocol.view().node("me").orElseThrow().incarnation();
  }

  private List<Level> linesAboutTheName() {
    return node.output.logs.stream()
        .filter(line -> line.text().startsWith("The name me "))
        .map(LogEvent::level)
        .toList();
  }

  @Test
  void itAsksEveryTwoSecondsWhileTheNameIsReserved() {
    joins(RESERVED);

    isRefusedFor(10);

    assertThat(node.output.pushPulls)
        .hasSize(10)
        .extracting(PushPull::peerName)
        .containsOnly("peer");
    assertThat(linesAboutTheName()).containsExactly(Level.INFO);
  }

  @Test
  void onceListedItAnnouncesItselfAgainAndSoonStopsAsking() {
    joins(RESERVED);
    isRefusedFor(5);
    long refused = incarnation();

    isAnswered(LISTED);
    node.pass(Duration.ofHours(1));

    assertThat(incarnation()).isGreaterThan(refused);
    assertThat(node.output.pushPulls).hasSize(5 + 6);
    assertThat(linesAboutTheName()).containsExactly(Level.INFO);
  }

  @Test
  void afterTwoMinutesItWarnsAndNoLaterJoinBeginsAgain() {
    joins(RESERVED);

    isRefusedFor(100);
    joins(RESERVED);
    node.pass(Duration.ofHours(1));

    assertThat(node.output.pushPulls).hasSize(60);
    assertThat(linesAboutTheName()).containsExactly(Level.INFO, Level.WARN);
  }

  @Test
  void aNodeThatIsListedAtTheLastMomentDoesNotWarn() {
    joins(RESERVED);
    isRefusedFor(60);

    isAnswered(LISTED);
    node.pass(Duration.ofHours(1));

    assertThat(linesAboutTheName()).containsExactly(Level.INFO);
  }

  @Test
  void aNodeThatLeavesStopsAskingWithoutAWarning() {
    joins(RESERVED);

    node.protocol.leave(() -> {}, node.now);
    node.pass(Duration.ofHours(1));

    assertThat(node.output.pushPulls).isEmpty();
    assertThat(linesAboutTheName()).containsExactly(Level.INFO);
  }

  @Test
  void aPeerThatHasFailedIsNotAsked() {
    joins(RESERVED);

    node.hears(new Dead(1, "peer", "other")).pass(ROUND);

    assertThat(node.output.pushPulls).isEmpty();
  }

  @Test
  void anOrdinaryJoinAndOneAfterALeaveAreNotRepeated() {
    joins(LISTED);
    joins(record("me", FORMER, NodeState.LEFT));
    node.pass(Duration.ofHours(1));

    assertThat(node.output.pushPulls).isEmpty();
    assertThat(linesAboutTheName()).isEmpty();
  }

  @Test
  void withoutResyncNothingIsRepeated() {
    node = node(false);

    joins(RESERVED);
    node.pass(Duration.ofHours(1));

    assertThat(node.output.pushPulls).isEmpty();
  }
}
