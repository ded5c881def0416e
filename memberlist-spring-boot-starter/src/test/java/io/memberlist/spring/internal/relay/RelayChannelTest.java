package io.memberlist.spring.internal.relay;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Node;
import io.memberlist.test.VirtualCluster;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

@ExtendWith(OutputCaptureExtension.class)
class RelayChannelTest implements RelayChannel.Receiver {

  private final VirtualCluster cluster = VirtualCluster.of(1).nodes(2).joined();
  private final SimpleMeterRegistry meters = new SimpleMeterRegistry();

  @AfterEach
  void close() {
    cluster.close();
  }

  @Override
  public void received(String sender, byte[] message) throws IOException {
    if (message.length == 0) {
      throw new IOException("it is empty");
    }
  }

  @Override
  public boolean isExpected(Node member) {
    return true;
  }

  private RelayChannel open(String name) {
    var node = cluster.node(name).memberlist();
    var losses = new Losses("Test");
    new LossMeters(losses, Map.of("node", name)).bindTo(meters);
    return new RelayChannel(node, "test", each -> !each.name().equals(name), losses, this);
  }

  private double lost(String node, String reason) {
    var counter = meters.get("memberlist.relay.lost").tags("node", node, "reason", reason);
    return counter.functionCounter().count();
  }

  @Test
  void aSenderThatDiesWhileItSendsIsCountedAsAGap(CapturedOutput log) {
    var second = open("node-2");
    open("node-1").send(new byte[1], "a message");
    cluster.advance(ofSeconds(1));
    assertThat(lost("node-2", "gap")).isZero();

    cluster.node("node-1").kill();
    cluster.advance(ofSeconds(30));

    assertThat(lost("node-2", "gap")).isOne();
    assertThat(log.getOut()).containsPattern("WARN.*Test relay: messages of node-1");
    second.close();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anInstanceThatHasLeftDoesNotWarnOfASenderThatStopsLater(boolean killed, CapturedOutput log) {
    var second = open("node-2");
    open("node-1").send(new byte[1], "a message");
    cluster.advance(ofSeconds(1));

    cluster.node("node-2").memberlist().leave(ofSeconds(5));
    cluster.advance(ofSeconds(10));
    cluster.node("node-1").memberlist().leave(ofSeconds(5));
    if (killed) {
      cluster.node("node-1").kill();
    } else {
      cluster.node("node-1").memberlist().shutdown();
    }
    cluster.advance(ofSeconds(30));

    assertThat(lost("node-2", "gap")).isEqualTo(killed ? 1 : 0);
    assertThat(log.getOut()).doesNotContainPattern("WARN.*Test relay");
    second.close();
  }

  @Test
  void anUnreadableMessageIsCounted() {
    var second = open("node-2");
    open("node-1").send(new byte[0], "a message");
    cluster.advance(ofSeconds(1));

    assertThat(lost("node-2", "unreadable")).isOne();
    second.close();
  }

  @Test
  void aMemberThatHasTheRelayOffIsCountedByTheSender() {
    open("node-1").send(new byte[1], "a message");
    cluster.advance(ofSeconds(1));

    assertThat(lost("node-1", "unsent")).isOne();
  }
}
