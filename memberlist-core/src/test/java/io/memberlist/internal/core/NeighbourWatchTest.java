package io.memberlist.internal.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.NodeState;
import io.memberlist.internal.core.Output.StreamResult;
import io.memberlist.internal.wire.Alive;
import io.memberlist.internal.wire.Dead;
import io.memberlist.internal.wire.Ping;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class NeighbourWatchTest {

  private static ProtocolFixture watching(String... names) {
    var node =
        ProtocolFixture.probing(c -> c.detection(c.build().detection().withCrashEvidence(true)))
            .knowing(names);
    node.passMillis(0);
    return node;
  }

  /** Lets time pass in which everybody answers. */
  private static void calm(ProtocolFixture node, Duration time) {
    long end = node.now + time.toNanos();
    int seen = 0;
    while (node.now < end) {
      node.passMillis(1);
      for (; seen < node.output.packets.size(); seen++) {
        if (ProtocolFixture.first(node.output.packets.get(seen)) instanceof Ping ping) {
          node.acks(ping);
        }
      }
    }
  }

  private static List<String> watched(ProtocolFixture node) {
    return node.output.streamPings.stream()
        .filter(stream -> stream.ping().seqNo() == Ping.KEEP_OPEN_SEQ_NO)
        .map(RecordingOutput.StreamPing::peerName)
        .toList();
  }

  @Test
  void oneStreamStandsToOneOtherMember() {
    var node = watching("m2", "m3", "m4");

    calm(node, Duration.ofSeconds(30));

    assertThat(watched(node)).hasSize(1);
  }

  @Test
  void withoutCrashEvidenceThereIsNone() {
    var node = ProtocolFixture.probing(c -> c).knowing("m2");

    calm(node, Duration.ofSeconds(2));

    assertThat(watched(node)).isEmpty();
  }

  @Test
  void theEndOfTheStreamLeadsToAProbeAndNotToAnAccusation() {
    var node = watching("m2");
    calm(node, Duration.ofMillis(1250));
    int before = node.sent(Ping.class).size();

    node.streamEnds(StreamResult.SUCCESS);

    assertThat(node.sent(Ping.class)).hasSize(before + 1);
    calm(node, Duration.ofSeconds(1));
    assertThat(node.state("m2")).isEqualTo(NodeState.ALIVE);
    assertThat(watched(node)).as("watched again").hasSize(2);
  }

  @Test
  void whoseMachineRefusesAfterThatAndWhoStaysSilentIsDeadAtOnce() {
    var node = watching("m2");
    calm(node, Duration.ofMillis(1250));

    node.streamEnds(StreamResult.SUCCESS);
    node.passMillis(1);
    node.streamEnds(StreamResult.REFUSED);
    node.passMillis(5);

    assertThat(node.state("m2")).isEqualTo(NodeState.DEAD);
  }

  @Test
  void theProbeWaitsForTheOneInFlight() {
    var node = watching("m2", "m3");
    calm(node, Duration.ofMillis(1250));
    var neighbour = watched(node).get(0);
    var inFlight = node.nextPing();
    while (inFlight.node().equals(neighbour)) {
      node.acks(inFlight);
      inFlight = node.nextPing();
    }
    int before = node.sent(Ping.class).size();

    node.streamEnds(StreamResult.SUCCESS);
    assertThat(node.sent(Ping.class)).hasSize(before);
    node.acks(inFlight);

    assertThat(node.sent(Ping.class).get(before).node()).isEqualTo(neighbour);
  }

  @Test
  void membersThatCloseTheStreamAfterTheirAnswerAreLeftAlone() {
    var node = watching("m1", "m2", "m3", "m4", "m5", "m6", "m7", "m8");

    for (int i = 0; i < 20; i++) {
      node.streamEnds(StreamResult.SUCCESS);
      calm(node, Duration.ofMillis(250));
    }

    assertThat(watched(node)).as("then the cluster is taken for theirs").hasSize(5);
    assertThat(watched(node)).doesNotHaveDuplicates();
  }

  @Test
  void whoHasReturnedIsWatchedAgain() {
    var node = watching("m2");
    node.streamEnds(StreamResult.REFUSED);
    node.hears(new Dead(1, "m2", "x"));
    calm(node, Duration.ofSeconds(1));

    node.hears(
        new Alive(2, "m2", ProtocolFixture.addressOf("m2"), null, new byte[] {1, 5, 2, 0, 0, 0}));
    calm(node, Duration.ofSeconds(1));

    assertThat(watched(node)).containsExactly("m2", "m2");
  }
}
