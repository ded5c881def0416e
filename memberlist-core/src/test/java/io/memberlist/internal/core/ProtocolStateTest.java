package io.memberlist.internal.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.NodeState;
import io.memberlist.internal.wire.Suspect;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What simulations see of a core. */
class ProtocolStateTest {

  private final ProtocolFixture node = ProtocolFixture.quiet(c -> c).knowing("a", "b");
  private final ProtocolState state = node.protocol.state();

  @Test
  void itFollowsTheTable() {
    node.hears(new Suspect(1, "b", "a"));

    assertThat(state.state("a")).isEqualTo(NodeState.ALIVE);
    assertThat(state.state("b")).isEqualTo(NodeState.SUSPECT);
    assertThat(state.members()).isEqualTo(3);
    assertThat(state.suspicions()).isEqualTo(1);
    assertThat(state.confirmations("b")).isZero();
    assertThat(state.confirmations("a")).isEqualTo(-1);
    assertThat(state.queuedBroadcasts()).isEqualTo(node.protocol.queuedBroadcasts());
    assertThat(state.healthScore()).isZero();
    assertThat(state.hasLeft()).isFalse();
  }

  @Test
  void eachPlaceHasTheRecordOfANode() {
    assertThat(IntStream.range(0, state.size()).mapToObj(place -> state.info(place).name()))
        .containsExactlyInAnyOrder("me", "a", "b");
    for (int place = 0; place < state.size(); place++) {
      var name = state.info(place).name();
      assertThat(state.info(name)).isSameAs(state.info(place));
      assertThat(state.state(name)).isEqualTo(state.state(place));
      assertThat(state.incarnation(name)).isEqualTo(state.incarnation(place)).isEqualTo(1);
    }
  }

  @Test
  void aNodeThatIsUnknownHasNoRecord() {
    assertThat(state.info("c")).isNull();
    assertThat(state.state("c")).isNull();
    assertThat(state.incarnation("c")).isZero();
  }

  @Test
  void aProbeWaitsForItsAnswer() {
    var probing = ProtocolFixture.probing(c -> c).knowing("a");
    int timers = probing.protocol.state().timers();
    var ping = probing.nextPing();

    assertThat(probing.protocol.state().awaitedAcks()).isEqualTo(1);
    assertThat(timers).isPositive();

    probing.acks(ping);
    assertThat(probing.protocol.state().awaitedAcks()).isZero();
  }
}
