package io.memberlist.internal.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.NodeState;
import io.memberlist.internal.wire.IndirectPing;
import io.memberlist.internal.wire.Nack;
import io.memberlist.internal.wire.Ping;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PauseLimitTest {

  @ParameterizedTest
  @CsvSource({
    "2, true, 2090, SUSPECT",
    "2, true, 2100, DEAD",
    "2, false, 3900, SUSPECT",
    "0, true, 3900, SUSPECT"
  })
  void aSuspectIsDeadAfterTheLimitIfTheHelpersSendNacks(
      int maxPauseSeconds, boolean nacks, int millis, NodeState expected) {
    var node =
        ProtocolFixture.started(c ->
                c.detectionMaxPause(Duration.ofSeconds(maxPauseSeconds))
                    .disableTcpPings(true)
                    .gossipInterval(Duration.ZERO))
            .knowing("b", "c", "d", "e");
    var frozen = node.nextPing().node();

    int handled = 0;
    for (int passed = 0; passed < millis; passed += 10) {
      node.passMillis(10);
      while (handled < node.output.packets.size()) {
        var message = ProtocolFixture.first(node.output.packets.get(handled++));
        if (message instanceof Ping ping && !ping.node().equals(frozen)) {
          node.acks(ping);
        } else if (message instanceof IndirectPing request && nacks) {
          node.hears(new Nack(request.seqNo()));
        }
      }
    }

    assertThat(node.state(frozen)).isEqualTo(expected);
  }
}
