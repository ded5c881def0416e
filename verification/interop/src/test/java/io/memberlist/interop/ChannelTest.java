package io.memberlist.interop;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Node;
import io.memberlist.channel.ChannelHandler;
import io.memberlist.channel.Refusal;
import io.memberlist.interop.ClusterNode.Side;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Members that lack channels, or the one in use, get nothing from it and do not complain, by packet
 * or by stream.
 */
class ChannelTest {

  private static final Pattern COMPLAINT = Pattern.compile("(?i)\\b(warn|err|error)\\b");

  /** Matches the warnings that a busy machine or the blocked side causes, even without channels. */
  private static final Pattern NOT_OF_CHANNELS =
      Pattern.compile(
          "process was paused|on the protocol thread|Refut\\w+ a suspect|Stream ping of"
              + "|over TCP but|by stream but");

  @RegisterExtension final Cluster cluster = new Cluster();

  /** Sends while one side is blocked, and waits until every message has come back. */
  private static void assertRefused(JavaNode node, Side blocked, Refusal expected) {
    List<Refusal> refusals = new CopyOnWriteArrayList<>();
    var handler =
        new ChannelHandler() {
          @Override
          public void received(String sender, byte[] message) {}

          @Override
          public void refused(Node member, Refusal reason, Iterable<byte[]> messages) {
            messages.forEach(message -> refusals.add(reason));
          }
        };
    Await.until("the other member", () -> node.members().size() == 2);
    node.drop(blocked, "*");
    try (var channel = node.memberlist().channel("c", handler)) {
      for (int i = 0; i < 100; i++) {
        channel.send(new byte[1000]);
      }
      assertThat(channel.flush(Duration.ofSeconds(30))).isTrue();
      Await.until("all refusals", () -> refusals.size() == 100);
    }
    node.restore();
    assertThat(refusals).containsOnly(expected);
  }

  private void assertUntouched(ClusterNode other, Refusal expected) {
    for (var blocked : List.of(Side.TCP_OUT, Side.UDP_OUT)) {
      var node = cluster.startJava(NodeSpec.named("ours-" + blocked).faults());
      node.join(other);
      assertRefused(node, blocked, expected);
      node.send(true, other.name(), new byte[] {(byte) blocked.ordinal()});
      Await.until(
          "the marker", () -> other.hasMessage(Blob.of(new byte[] {(byte) blocked.ordinal()})));
      node.leave();
      Await.until("the leave", () -> other.members().size() == 1);
    }
    assertThat(other.messages()).hasSize(2);
    assertThat(other.diary())
        .filteredOn(NOT_OF_CHANNELS.asPredicate().negate())
        .noneMatch(COMPLAINT.asPredicate());
  }

  @ParameterizedTest
  @EnumSource(names = {"GO_0_5_0", "GO_0_5_4", "GO_0_7_0"})
  void aGoProgram(Kind kind) {
    assertUntouched(cluster.start(kind, NodeSpec.named("go")), Refusal.NO_CHANNELS);
  }

  @Test
  void theRelease() {
    assertUntouched(cluster.startReleased(NodeSpec.named("released")), Refusal.NOT_OPEN);
  }

  @Test
  void serf() {
    try (var agent = new SerfAgent("serf")) {
      var node = cluster.startJava(NodeSpec.named("ours").delegateVersions(2, 5, 5).faults());
      node.tryJoin(agent.address());
      int before = agent.log().length();

      assertRefused(node, Side.TCP_OUT, Refusal.NO_CHANNELS);

      assertThat(agent.log().substring(before)).doesNotContainPattern(COMPLAINT);
    }
  }

  @Test
  void alertmanager() {
    try (var manager = new Alertmanager()) {
      var node = cluster.startJava(NodeSpec.named("ours").faults());
      node.tryJoin(manager.address());
      int before = manager.log().length();

      assertRefused(node, Side.TCP_OUT, Refusal.NO_CHANNELS);

      assertThat(manager.log().substring(before)).doesNotContainPattern(COMPLAINT);
    }
  }
}
