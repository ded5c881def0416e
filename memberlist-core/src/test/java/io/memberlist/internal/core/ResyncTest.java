package io.memberlist.internal.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.internal.core.Output.StreamResult;
import io.memberlist.internal.table.PeerAddress;
import io.memberlist.internal.wire.Alive;
import io.memberlist.internal.wire.Dead;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResyncTest {

  private static final PeerAddress PEER = new PeerAddress("b", MembershipFixture.addressOf("b"));

  private static ProtocolFixture node(boolean resync) {
    return ProtocolFixture.random(
        c -> c.join(c.build().join().withResync(resync)).pushPullInterval(Duration.ZERO));
  }

  @Test
  void aJoinIsFollowedByOneMoreExchangeWithTheSamePeer() {
    var node = node(true);

    node.protocol.onJoined(PEER, node.now);
    node.pass(Duration.ofMillis(999));
    assertThat(node.output.pushPulls).isEmpty();
    node.pass(Duration.ofMillis(1001));

    assertThat(node.output.pushPulls).hasSize(1);
    assertThat(node.output.pushPulls.get(0).peer()).isEqualTo(PEER.address());
    assertThat(node.output.pushPulls.get(0).peerName()).isEqualTo("b");
    node.protocol.onStreamEnded(
        node.output.pushPulls.get(0).streamId(), StreamResult.FAILURE, node.now);
    node.pass(Duration.ofHours(1));
    assertThat(node.output.pushPulls).hasSize(1);
  }

  @Test
  void theMomentIsSpreadOverASecond() {
    var node = node(true);

    for (int i = 0; i < 200; i++) {
      node.protocol.onJoined(PEER, node.now);
    }

    node.pass(Duration.ofMillis(1500));
    assertThat(node.output.pushPulls.size()).isBetween(60, 140);
    node.pass(Duration.ofMillis(500));
    assertThat(node.output.pushPulls).hasSize(200);
  }

  @Test
  void itIsOffUnlessWished() {
    var node = node(false);

    node.protocol.onJoined(PEER, node.now);
    node.pass(Duration.ofHours(1));

    assertThat(node.output.pushPulls).isEmpty();
  }

  @Test
  void aNewcomerAnnouncesItselfToAllButTheSeedOnceHoweverManySeedsAnswer() {
    var node = node(true).knowing("b", "c", "d");

    node.protocol.onJoined(PEER, node.now);
    node.protocol.onJoined(PEER, node.now);

    assertThat(node.receivers(Alive.class)).containsExactlyInAnyOrder("c", "d");
    assertThat(node.sent(Alive.class)).extracting(Alive::node).containsOnly("me");
  }

  @Test
  void aNodeThatHasMetItsOldRecordTellsTheSeedToo() {
    var node = node(true).knowing("b").hears(new Dead(1, "me", "me"));

    node.protocol.onJoined(PEER, node.now);

    assertThat(node.receivers(Alive.class)).containsExactly("b");
    assertThat(node.sent(Alive.class)).extracting(Alive::incarnation).containsExactly(2);
  }

  @Test
  void aLaterSeedThatKnowsTheRealClusterMakesItAnnounceItselfThere() {
    var node = node(true).knowing("b");
    node.protocol.onJoined(PEER, node.now);

    node.knowing("c", "d").protocol.onJoined(PEER, node.now);

    assertThat(node.receivers(Alive.class)).contains("c", "d");
  }

  @Test
  void aNodeThatLeavesTellsEveryMemberOnce() {
    var node = node(true).knowing("b", "c", "d");

    node.protocol.leave(() -> {}, node.now);
    node.protocol.leave(() -> {}, node.now);

    assertThat(node.receivers(Dead.class)).containsExactlyInAnyOrder("b", "c", "d");
    assertThat(node.sent(Dead.class))
        .allMatch(goodbye -> goodbye.node().equals("me") && goodbye.from().equals("me"));
  }

  @ParameterizedTest
  @CsvSource({"1, 2", "128, 129", "129, 1"})
  void aLeaveAlsoGoesToThoseThatHaveLeftUnlessTheyAreMany(int left, int told) {
    var node = node(true).knowing("b", "failed");
    node.hears(new Dead(1, "failed", "b"));
    for (int i = 0; i < left; i++) {
      node.knowing("m" + i).hears(new Dead(1, "m" + i, "m" + i));
    }

    node.protocol.leave(() -> {}, node.now);

    assertThat(node.receivers(Dead.class)).hasSize(told).contains("b").doesNotContain("failed");
  }

  @ParameterizedTest
  @CsvSource({"2999, true, true", "3000, true, false", "20000, true, false", "20000, false, true"})
  void oneThatHasLeftIsToldOnlySoonAfterwardsOrByTheLastMember(
      int millisLater, boolean anotherRemains, boolean told) {
    var node = node(true).knowing("left").hears(new Dead(1, "left", "left"));
    node.pass(Duration.ofMillis(millisLater));
    if (anotherRemains) {
      node.knowing("b");
    }

    node.protocol.leave(() -> {}, node.now);

    assertThat(node.receivers(Dead.class).contains("left")).isEqualTo(told);
  }

  @ParameterizedTest
  @CsvSource({"false, 3", "true, 128"})
  void withoutTheOptionOrInALargeClusterThatIsLeftToGossip(boolean resync, int others) {
    var node = node(resync);
    IntStream.range(0, others).forEach(i -> node.knowing("m" + i));

    node.protocol.onJoined(PEER, node.now);
    node.protocol.leave(() -> {}, node.now);

    assertThat(node.output.packets).isEmpty();
  }
}
