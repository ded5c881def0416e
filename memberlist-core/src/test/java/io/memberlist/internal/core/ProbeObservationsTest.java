package io.memberlist.internal.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.memberlist.NodeState;
import io.memberlist.internal.core.Output.StreamResult;
import io.memberlist.internal.wire.Dead;
import io.memberlist.internal.wire.Ping;
import io.memberlist.metrics.Metric;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What probes leave behind besides suspicions. LAN timing: 500 ms for the ack, 1 s for the probe.
 */
class ProbeObservationsTest {

  private static ProtocolFixture node(boolean crashEvidence) {
    return ProtocolFixture.random(c ->
        c.detection(c.build().detection().withCrashEvidence(crashEvidence))
            .pushPullInterval(Duration.ZERO));
  }

  @Test
  void aNodeThatAnswersByStreamOnlyIsCountedUntilItsPacketsComeThrough() {
    var node = node(false).knowing("b");

    node.nextPing();
    node.pass(Duration.ofMillis(600)).streamEnds(StreamResult.SUCCESS);
    node.pass(Duration.ofMillis(400));
    assertThat(node.protocol.view().details("b").orElseThrow().streamOnly()).isTrue();
    assertThat(node.output.gauge(Metric.MEMBERS_STREAM_ONLY)).isEqualTo(1);

    var next = node.sent(Ping.class);
    node.pass(Duration.ofMillis(1)).acks(next.get(next.size() - 1));

    assertThat(node.protocol.view().details("b").orElseThrow().streamOnly()).isFalse();
    assertThat(node.output.gauge(Metric.MEMBERS_STREAM_ONLY)).isZero();
  }

  @Test
  void aRelayedAckEndsTheRowOfFailedProbes() {
    var node = node(false).knowing("b");
    node.nextPing();
    node.pass(Duration.ofMillis(500)).streamEnds(StreamResult.FAILURE);
    node.pass(Duration.ofMillis(500));
    assertThat(node.protocol.view().details("b").orElseThrow().failedProbes()).isEqualTo(1);

    var pings = node.sent(Ping.class);
    node.pass(Duration.ofMillis(700)).acks(pings.get(pings.size() - 1));

    assertThat(node.protocol.view().details("b").orElseThrow().failedProbes()).isZero();
    assertThat(node.protocol.view().details("b").orElseThrow().lastAck()).isNull();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRefusedStreamAloneOnlyStartsTheUsualSuspicion(boolean crashEvidence) {
    var node = node(crashEvidence).knowing("b", "c", "d", "e");
    var victim = node.nextPing().node();
    node.pass(Duration.ofMillis(500));

    node.streamEnds(StreamResult.REFUSED);

    node.pass(Duration.ofMillis(499));
    assertThat(node.state(victim)).isEqualTo(NodeState.ALIVE);
    node.pass(Duration.ofMillis(1));
    assertThat(node.protocol.view().details(victim).orElseThrow().suspicionDeadline())
        .isEqualTo(node.hooks.instant(node.now + Duration.ofSeconds(24).toNanos()));
  }

  @ParameterizedTest
  @CsvSource({"SUSPECT, , 1", "DEAD, c, 0", "LEFT, b, 0"})
  void aSuspicionIsLoggedUnlessTheMemberHasGoneDuringTheProbe(
      NodeState state, @Nullable String declaredDeadBy, int lines) {
    var node = node(false).knowing("b");
    node.nextPing();
    node.pass(Duration.ofMillis(500)).streamEnds(StreamResult.FAILURE);

    if (declaredDeadBy != null) {
      node.hears(new Dead(1, "b", declaredDeadBy));
    }
    node.pass(Duration.ofMillis(500));

    assertThat(node.state("b")).isEqualTo(state);
    assertThat(node.output.logs)
        .filteredOn(line -> line.text().startsWith("Suspecting b"))
        .hasSize(lines);
  }

  @Test
  void anErrorInAProbeDoesNotEndProbing() {
    var node = node(false).knowing("b");
    node.output.sendFailure = new IllegalStateException("a bug");
    assertThatThrownBy(() -> node.pass(Duration.ofSeconds(1))).hasMessage("a bug");
    for (int errors = 0; errors < 10; errors++) {
      try {
        node.pass(Duration.ofSeconds(1));
      } catch (IllegalStateException e) {
        // as the driver does: log it and go on
      }
    }

    node.output.sendFailure = null;

    assertThat(node.nextPing().node()).isEqualTo("b");
  }
}
