package io.memberlist.internal.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Node;
import io.memberlist.NodeState;
import io.memberlist.RejoinOptions;
import io.memberlist.internal.core.Output.StreamResult;
import io.memberlist.internal.wire.Ack;
import io.memberlist.internal.wire.Ping;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Memory runs out in the middle of the core's work, at whichever moment it asks for something; it
 * has to go on with all of its tasks afterwards.
 */
class RecoveryTest {

  private static final int MOMENTS = 600;

  /** A cluster of three in which {@code c} does not answer any more. */
  private static final class Run {
    private final ProtocolFixture node =
        ProtocolFixture.random(c ->
                c.pushPullInterval(Duration.ofSeconds(5))
                    .rejoin(RejoinOptions.DEFAULT.withEnabled(true)))
            .knowing("a", "b", "c");
    private int packets;
    private int pushPulls;
    private int rejoins;
    private int streamPings;
    private int calls;

    /** Fails at that call of something outside, and at the next two. */
    private void shortAt(int moment) {
      Runnable shortage =
          () -> {
            calls++;
            if (calls >= moment && calls < moment + 3) {
              throw new OutOfMemoryError("Java heap space");
            }
          };
      node.output.atEveryCall = shortage;
      node.chance.atEveryCall = shortage;
    }

    private void attempt(Runnable input) {
      try {
        input.run();
      } catch (OutOfMemoryError e) {
        attempt(() -> node.protocol.recover(node.now));
      }
    }

    private void pass(Duration time) {
      long end = node.now + time.toNanos();
      while (node.protocol.nextDeadline() <= end) {
        node.now = Math.max(node.now, node.protocol.nextDeadline());
        attempt(() -> node.protocol.onTime(node.now));
        answer();
      }
      node.now = end;
    }

    private void answer() {
      while (packets < node.output.packets.size()) {
        var packet = node.output.packets.get(packets++);
        if (ProtocolFixture.first(packet) instanceof Ping ping && !packet.toName().equals("c")) {
          attempt(() -> node.hears(new Ack(ping.seqNo(), null)));
        }
      }
      while (streamPings < node.output.streamPings.size()) {
        end(node.output.streamPings.get(streamPings++).streamId(), StreamResult.FAILURE);
      }
      while (pushPulls < node.output.pushPulls.size()) {
        end(node.output.pushPulls.get(pushPulls++).streamId(), StreamResult.SUCCESS);
      }
      while (rejoins < node.output.rejoins.size()) {
        end(node.output.rejoins.get(rejoins++).streamId(), StreamResult.SUCCESS);
      }
    }

    private void end(long exchange, StreamResult result) {
      attempt(() -> node.protocol.onStreamEnded(exchange, result, node.now));
    }
  }

  @Test
  void everyTaskGoesOnWheneverMemoryRanOut() {
    for (int moment = 1; moment <= MOMENTS; moment += 5) {
      var run = new Run();
      run.shortAt(moment);
      run.pass(Duration.ofMinutes(2));
      int probes = run.node.sent(Ping.class).size();
      int pushPulls = run.pushPulls;
      int rejoins = run.rejoins;

      run.pass(Duration.ofMinutes(2));

      assertThat(run.calls).isGreaterThan(moment + 3);
      assertThat(run.node.protocol.view().node("c").map(Node::state))
          .as("the dead one, after a shortage at call %d", moment)
          .isNotEqualTo(Optional.of(NodeState.SUSPECT))
          .isNotEqualTo(Optional.of(NodeState.ALIVE));
      assertThat(run.node.protocol.view().numMembers()).as("members, %d", moment).isEqualTo(3);
      assertThat(run.node.sent(Ping.class).size() - probes)
          .as("probes in two minutes after a shortage at call %d", moment)
          .isBetween(100, 140);
      assertThat(run.pushPulls - pushPulls).as("state streams, %d", moment).isBetween(20, 26);
      assertThat(run.rejoins - rejoins).as("rejoin rounds, %d", moment).isBetween(1, 9);
    }
  }
}
