package io.memberlist.spring.internal.node;

import static io.memberlist.spring.internal.node.Nodes.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Problem;
import io.memberlist.channel.ChannelHandler;
import io.memberlist.cluster.internal.standing.QuorumGuard;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The timer of the election and of ownership is watched on real threads, also on a lone node. */
@Tag("sockets")
class StalledTimerTest implements QuorumGuard.User {

  private volatile boolean heapIsFull = true;

  @Override
  public Collection<String> instances() {
    return List.of();
  }

  @Override
  public void standingChanged() {}

  @Override
  public void tick() {
    if (heapIsFull) {
      throw new OutOfMemoryError("Java heap space");
    }
  }

  @Tag("long")
  @Test
  void aTimerThatCompletesNoTickIsAProblemUntilItDoes() {
    try (var node = Nodes.plain("a")) {
      var channel = node.channel("election", ChannelHandler.NONE);
      channel.execute(new QuorumGuard(node, channel, 1, this)::started);

      await().atMost(Duration.ofMinutes(3)).until(() -> !node.problems().isEmpty());
      assertThat(node.problems()).map(Problem::code).containsExactly(Problem.Code.PROTOCOL_STALLED);

      heapIsFull = false;
      await().until(() -> node.problems().isEmpty());
    }
  }
}
