package io.memberlist.internal.channel;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.NodeState;
import io.memberlist.channel.Channel;
import io.memberlist.channel.ChannelHandler;
import java.util.ArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What a node knows of handlers that are slow, and what it logs of their gaps. */
class HandlerStateTest {

  private final Network network = new Network(1);
  private final Member a = network.join("a");
  private final Member b = network.join("b");

  private HandlerState state(String channel) {
    return b.session.handlerStates().stream()
        .filter(each -> each.channel().equals(channel))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void aLongBatchIsBehindButNoHungCall() {
    var seen = new ArrayList<HandlerState>();
    b.channels.open(
        "slow",
        (sender, message) -> {
          network.runSeconds(1);
          seen.add(state("slow"));
        });
    var channel = a.channels.open("slow", ChannelHandler.NONE);

    IntStream.range(0, 20).forEach(i -> channel.send(new byte[1]));
    network.runSeconds(30);

    assertThat(seen)
        .map(HandlerState::runningNanos)
        .hasSize(20)
        .containsOnly(ofSeconds(1).toNanos());
    assertThat(seen.get(14).pending()).isEqualTo(new Channel.Pending(5, ofSeconds(15)));
    assertThat(state("slow").pending()).isEqualTo(Channel.Pending.NONE);
    assertThat(state("slow").thread()).isNull();
  }

  @Test
  void theGapOfAFeaturesChannelIsLeftToThatFeature() {
    b.channels.open("memberlist.feature", b);
    a.channels.open("memberlist.feature", ChannelHandler.NONE).send(new byte[] {'x'});
    network.runSeconds(1);

    b.learn("a", NodeState.DEAD);
    network.runSeconds(1);

    assertThat(b.heard).containsExactly("a:x", "a!SENDER_FAILED");
    assertThat(b.logged).singleElement().asString().startsWith("DEBUG");
  }
}
