package io.memberlist.cluster.internal.standing;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.channel.ChannelHandler;
import io.memberlist.test.VirtualCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * The messages of the roll call as the release writes them. Members exchange them during an
 * upgrade, so a new format adds a sample and changes none.
 */
class ReleasedBytesTest {

  private static final HexFormat HEX = HexFormat.of();
  private static final String TIME = "0000000000000102";

  private final VirtualCluster cluster = VirtualCluster.of(1).nodes(2).joined();
  private final List<String> sent = new ArrayList<>();
  private final Heartbeat rollCall;
  private boolean acknowledges = true;

  ReleasedBytesTest() {
    var node = cluster.node("node-1").memberlist();
    cluster
        .node("node-2")
        .memberlist()
        .channel("c", (sender, bytes) -> sent.add(HEX.formatHex(bytes)));
    rollCall = new Heartbeat(node, node.channel("c", ChannelHandler.NONE), new User());
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  @Test
  void aCallAndItsAnswers() {
    rollCall.call(List.of("node-2"), 258);
    assertSent("700000000000000000" + TIME);

    rollCall.received("node-2", HEX.parseHex("720000000000000000" + TIME));
    assertThat(rollCall.hasAnswered("node-2", 258)).isTrue();
    assertThat(rollCall.hasConfirmed("node-2", 258)).isFalse();

    rollCall.received("node-2", HEX.parseHex("710000000000000000" + TIME));
    assertThat(rollCall.hasConfirmed("node-2", 258)).isTrue();
    assertThat(rollCall.hasConfirmed("node-2", 259)).isFalse();
  }

  @Test
  void theAnswerToAKnownCaller() {
    rollCall.received("node-2", HEX.parseHex("700000000000000007" + TIME));

    assertSent("710000000000000007" + TIME);
  }

  @Test
  void theAnswerToAnUnknownCaller() {
    acknowledges = false;
    rollCall.received("node-2", HEX.parseHex("700000000000000007" + TIME));

    assertSent("720000000000000007" + TIME);
  }

  @Test
  void anAlarm() {
    rollCall.alarm();

    assertSent("73");
    assertThat(Heartbeat.isAlarm(HEX.parseHex("73"))).isTrue();
  }

  private void assertSent(String hex) {
    cluster.awaitUntil(() -> !sent.isEmpty(), Duration.ofSeconds(10));
    assertThat(sent).containsExactly(hex);
    assertThat(Heartbeat.isOwn(HEX.parseHex(hex))).isTrue();
  }

  private final class User implements QuorumGuard.User {
    @Override
    public List<String> instances() {
      return List.of("node-2");
    }

    @Override
    public boolean acknowledges(String caller) {
      return acknowledges;
    }

    @Override
    public void standingChanged() {}
  }
}
