package io.memberlist.internal.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Node;
import io.memberlist.internal.core.MemberEvent.Change;
import io.memberlist.internal.core.MemberEvent.Kind;
import io.memberlist.internal.core.Output.StreamResult;
import io.memberlist.internal.table.PeerAddress;
import io.memberlist.internal.wire.Alive;
import io.memberlist.internal.wire.Dead;
import io.memberlist.internal.wire.NodeAddress;
import io.memberlist.internal.wire.Ping;
import java.time.Duration;
import java.util.HashSet;
import org.junit.jupiter.api.Test;

class MemberFloodTest {
  private static final int FLOOD = 20_000;

  private final ProtocolFixture node = ProtocolFixture.probing(c -> c);
  private int announced;

  private void announce(int members) {
    for (int i = 0; i < members; i++, announced++) {
      var ip = new byte[] {10, 99, (byte) (announced >> 8), (byte) announced};
      var versions = new byte[] {1, 5, 2, 0, 0, 0};
      node.hears(new Alive(1, "new-" + announced, new NodeAddress(ip, 7946), null, versions));
    }
  }

  private int othersASecondLater() {
    return node.pass(Duration.ofSeconds(1)).protocol.view().allNodes().size() - 1;
  }

  @Test
  void aSilentFloodIsDroppedAndOnlyTheApplicationIsTold() {
    announce(FLOOD);

    assertThat(othersASecondLater()).isEqualTo(1_000);
    var told = new HashSet<String>();
    for (var event : node.output.events) {
      if (event instanceof Change change && change.kind() == Kind.JOIN) {
        told.add(change.node().name());
      } else if (event instanceof Change change && change.kind() == Kind.LEAVE) {
        told.remove(change.node().name());
      }
    }
    assertThat(told)
        .isEqualTo(new HashSet<>(node.protocol.view().members().stream().map(Node::name).toList()));
    assertThat(node.protocol.view().missing()).isEmpty();
    assertThat(node.protocol.queuedBroadcasts()).isLessThanOrEqualTo(1_001);
    assertThat(node.output.packets)
        .flatMap(ProtocolFixture::messages)
        .noneMatch(Dead.class::isInstance);
  }

  @Test
  void theRestOfTheFloodIsDroppedAsWell() {
    announce(FLOOD);
    node.pass(Duration.ofSeconds(1));

    announce(3_000);

    assertThat(othersASecondLater()).isEqualTo(1_000);
  }

  @Test
  void earlierMembersTheSeedAndThoseThatSendStay() {
    node.knowing("m2");
    announce(FLOOD);
    node.knowing("m3", "m4", "m5");

    node.protocol.onJoined(new PeerAddress("", ProtocolFixture.addressOf("m3")), node.now);
    node.hearsFrom("m4", new Ping(1, "me", null, ""));
    node.pass(Duration.ofSeconds(1));

    assertThat(node.protocol.view().members())
        .map(Node::name)
        .contains("m2", "m3", "m4")
        .doesNotContain("m5");
    assertThat(node.knowing("m5").protocol.view().node("m5")).as("announced again").isPresent();
  }

  @Test
  void oneAnswerKeepsALargeCluster() {
    announce(FLOOD);
    node.passMillis(0);

    var pings = node.sent(Ping.class);
    node.acks(pings.get(pings.size() - 1));

    assertThat(othersASecondLater()).isEqualTo(FLOOD);
  }

  @Test
  void anAnswerOverAStreamIsEnough() {
    announce(FLOOD);
    node.passMillis(0);

    node.streamEnds(StreamResult.SUCCESS);

    assertThat(othersASecondLater()).isEqualTo(FLOOD);
  }

  @Test
  void aClusterThatGrowsInStepsIsLeftToProbing() {
    announce(FLOOD / 2);
    node.pass(Duration.ofSeconds(6));
    announce(FLOOD / 2);

    assertThat(othersASecondLater()).isEqualTo(FLOOD);
  }
}
