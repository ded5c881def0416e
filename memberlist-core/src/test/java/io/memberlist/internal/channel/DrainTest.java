package io.memberlist.internal.channel;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.channel.ChannelHandler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** How long a node that is about to stop waits for its handlers. */
class DrainTest {

  private static final long BUDGET = ofSeconds(5).toNanos();

  private final Network network = new Network(1);
  private final Member member = network.join("a");
  private final Drain drain = new Drain(member.session);

  /** A handler that gets no worker makes no progress, like one that is stuck. */
  private void stick() {
    member.withoutWorkers = true;
    member.channel.execute(() -> {});
  }

  private Duration timeOf(Runnable action) {
    long start = network.now;
    action.run();
    return Duration.ofNanos(network.now - start);
  }

  @Test
  void idleHandlersCostNoTime() {
    assertThat(drain.untilHandlersAreIdle(BUDGET)).isEqualTo(BUDGET);
    assertThat(drain.giveUpOnBusyHandlers()).isEmpty();
  }

  @Test
  void aCallThatAnotherCallQueuesIsAwaitedToo() {
    var calls = new ArrayList<String>();
    var other = member.channels.open("other", ChannelHandler.NONE);
    member.channel.execute(() -> other.execute(() -> calls.add("second")));

    drain.untilHandlersAreIdle(BUDGET);

    assertThat(calls).containsExactly("second");
  }

  @Test
  void theWaitEndsWhenTheChannelOfABusyHandlerIsClosed() {
    stick();
    network.after(ofSeconds(1).toNanos(), member.channel::close);

    assertThat(drain.untilHandlersAreIdle(BUDGET)).isEqualTo(ofSeconds(4).toNanos());
  }

  @Test
  void theShutdownDoesNotWaitAgainForAHandlerThatWasGivenUp() {
    stick();

    assertThat(drain.untilHandlersAreIdle(BUDGET)).isZero();
    assertThat(drain.giveUpOnBusyHandlers()).isEqualTo(List.of("c"));
    assertThat(timeOf(member::stop)).isZero();
  }

  @Test
  void aShutdownByItselfWaitsForAStuckHandler() {
    stick();

    assertThat(timeOf(member::stop)).isEqualTo(Duration.ofMillis(3500));
  }

  @Test
  void aHandlerThatHasCaughtUpIsAwaitedAgain() {
    stick();
    drain.giveUpOnBusyHandlers();
    member.withoutWorkers = false;
    network.runSeconds(1);

    member.channel.execute(() -> member.heard.add("last call"));
    member.stop();

    assertThat(member.heard).containsExactly("last call");
  }
}
