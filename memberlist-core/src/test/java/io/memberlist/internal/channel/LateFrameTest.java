package io.memberlist.internal.channel;

import static io.memberlist.NodeState.ALIVE;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Frames and receipts of a sender arrive after another process has taken its name. */
class LateFrameTest {

  private final Network network = new Network(1);
  private final Member a = network.join("a");
  private final Member b = network.join("b");

  @BeforeEach
  void usePacketsOnly() {
    network.streamsBlocked = (from, to) -> true;
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aLateMessageThatRevivesALinkIsFollowedByAGap(boolean successorSends) {
    a.send("first");
    network.runSeconds(3);

    deliverLateAndLoseTheNext(successorSends);

    assertThat(b.heard).contains("a:late").endsWith("a!SENDER_FAILED");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aLateMessageThatBeginsALinkIsFollowedByAGap(boolean successorSends) {
    a.channels.open("other", (sender, message) -> {}).send(new byte[1]);
    network.runSeconds(3);

    deliverLateAndLoseTheNext(successorSends);

    assertThat(b.heard).contains("a:late").endsWith("a!SENDER_FAILED");
  }

  /** The last frames say that the link rests, so its silence is no gap. */
  private void deliverLateAndLoseTheNext(boolean successorSends) {
    network.latency = TimeUnit.SECONDS.toNanos(30);
    a.send("late");
    network.runSeconds(3);
    network.packetsBlocked = (from, to) -> true;
    a.send("lost");
    network.runSeconds(0.1);

    network.latency = Network.LATENCY;
    var successor = network.start("a");
    successor.learn("b", ALIVE);
    network.heal();
    if (successorSends) {
      successor.send("new");
    }
    network.runSeconds(1);
    b.learn("a", ALIVE);
    b.send("so that the successor is known");
    network.runSeconds(90);
  }

  @Test
  void aLateReceiptDoesNotHideThatItsSenderHasBeenReplaced() {
    a.send("first");
    network.runSeconds(3);
    network.latency = TimeUnit.MILLISECONDS.toNanos(300);
    b.learn("a", ALIVE);
    network.runSeconds(0.31);

    network.packetsBlocked = (from, to) -> true;
    a.send("lost");
    network.runSeconds(0.1);
    network.join("a");
    network.runSeconds(0.5);
    network.heal();
    network.runSeconds(60);

    assertThat(b.heard).containsExactly("a:first", "a!SENDER_FAILED");
  }
}
