package io.memberlist.internal.core;

import static io.memberlist.internal.core.ProtocolFixture.addressOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.NodeState;
import io.memberlist.internal.log.LogEvent.Level;
import io.memberlist.internal.wire.Ping;
import io.memberlist.internal.wire.PushNodeState;
import io.memberlist.internal.wire.RemoteState;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** A join of a node whose name somebody else has. */
class NameConflictCheckTest {

  private static final PushNodeState OTHER_ME = record("me", "elsewhere", NodeState.ALIVE);
  private static final PushNodeState PEER = record("peer", "peer", NodeState.ALIVE);

  private final ProtocolFixture node = ProtocolFixture.quiet(c -> c);
  private final List<String> endings = new ArrayList<>();

  private static PushNodeState record(String name, String place, NodeState state) {
    byte[] versions = {1, 5, 2, 0, 0, 0};
    return new PushNodeState(name, addressOf(place), null, 1, state.ordinal(), versions);
  }

  private void joins(PushNodeState... answer) {
    node.output.takeEvents();
    node.protocol.join(
        new RemoteState(true, List.of(answer), null),
        true,
        namesake -> endings.add(Objects.toString(namesake, "joined")),
        node.now);
  }

  private boolean knowsPeer() {
    return node.protocol.view().node("peer").isPresent();
  }

  @Test
  void theNodeKeepsOutWhereALivingOneHasItsName() {
    joins(PEER, OTHER_ME);
    assertThat(endings).isEmpty();

    node.acks(node.sent(Ping.class).get(1));

    assertThat(endings).containsExactly(addressOf("elsewhere").toString());
    assertThat(knowsPeer()).isFalse();
    assertThat(node.output.takeEvents()).containsExactly("CONFLICT me");
    node.passMillis(10_000);
    assertThat(endings).hasSize(1);
  }

  @Test
  void aNodeThatAnswersBringsNoNewsOfOthersAlong() {
    joins(PEER, OTHER_ME);
    node.acks(node.sent(Ping.class).get(0));

    node.hears(MembershipFixture.alive("peer", 1));
    assertThat(knowsPeer()).isFalse();

    joins(PEER);
    assertThat(knowsPeer()).isTrue();
  }

  @Test
  void aRecordOfItsLifeBeforeAtAnotherAddressDoesNotKeepItOut() {
    joins(PEER, OTHER_ME);

    node.passMillis(10_000);

    assertThat(endings).containsExactly("joined");
    assertThat(knowsPeer()).isTrue();
  }

  @Test
  void itsOwnRecordFromAnotherOfItsNetworksIsNoConflict() {
    node.hooks.ownAddresses.add(addressOf("elsewhere"));

    joins(OTHER_ME);

    assertThat(endings).containsExactly("joined");
    assertThat(node.output.takeEvents()).isEmpty();
  }

  @Test
  void theDeadHaveNoName() {
    joins(PEER, record("me", "elsewhere", NodeState.DEAD));

    assertThat(endings).containsExactly("joined");
    assertThat(node.sent(Ping.class)).isEmpty();
  }

  @Test
  void thePeerItselfNeedNotBeAsked() {
    joins(OTHER_ME);

    assertThat(endings).containsExactly(addressOf("elsewhere").toString());
    assertThat(node.sent(Ping.class)).isEmpty();
  }

  @Test
  void anAddressThatLeadsBackHereIsNobodyElse() {
    joins(PEER, OTHER_ME);

    var ping = node.sent(Ping.class).get(0);
    node.hears(ping).acks(ping);

    assertThat(endings).containsExactly("joined");
    assertThat(knowsPeer()).isTrue();
  }

  @Test
  void aNodeThatHasOthersTakesInWhoeverComes() {
    node.knowing("friend");

    joins(PEER, OTHER_ME);

    assertThat(endings).containsExactly("joined");
    assertThat(knowsPeer()).isTrue();
  }

  @Test
  void aNodeThatWasThereFirstSaysWhoClaimsItsName() {
    node.output.logs.clear();

    node.protocol.join(new RemoteState(true, List.of(OTHER_ME), null), false, at -> {}, node.now);

    assertThat(node.output.logs)
        .singleElement()
        .satisfies(line -> assertThat(line.level()).isEqualTo(Level.WARN))
        .satisfies(line -> assertThat(line.text()).contains("memberlist.name"));
  }

  @Test
  void aNodeGoesOnUnderAnotherNameAsLongAsNobodyKnowsIt() {
    node.output.takeEvents();

    assertThat(node.protocol.rename("me", "me-2", node.now)).isTrue();

    assertThat(node.output.takeEvents()).containsExactly("LEAVE me", "REAP me", "JOIN me-2");
    assertThat(node.protocol.view().members()).singleElement().extracting("name").isEqualTo("me-2");
    assertThat(node.protocol.view().local().name()).isEqualTo("me-2");

    node.knowing("friend");
    assertThat(node.protocol.rename("me-2", "me-3", node.now)).isFalse();
    assertThat(node.protocol.view().local().name()).isEqualTo("me-2");
  }
}
