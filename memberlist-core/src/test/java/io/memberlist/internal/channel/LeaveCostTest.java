package io.memberlist.internal.channel;

import static io.memberlist.NodeState.LEFT;
import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.channel.ChannelHandler;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A leave costs few packets, because a rollout under a CPU limit has many at once. */
class LeaveCostTest {

  private final Network network = new Network(1);
  private final Member a = network.join("a");
  private final Member b = network.join("b");

  private void answersBecomeLate(int oneWayMillis) {
    network.join("c");
    for (int i = 0; i < 15; i++) {
      a.send("x");
      network.runSeconds(1);
      network.latency = ofMillis(oneWayMillis).toNanos();
    }
  }

  private void aLeaves() {
    a.learn("a", LEFT);
    b.learn("a", LEFT);
  }

  @Test
  void aStoppingNodeRepeatsInTimeAlthoughAnswersWereLate() {
    answersBecomeLate(700);
    network.latency = Network.LATENCY;
    network.isolate("a");
    var unused = network.after(ofMillis(100).toNanos(), network::heal);

    a.send("last");
    a.stop();
    network.runSeconds(15);

    assertThat(b.heard).endsWith("a:last");
  }

  @Test
  void aLinkForCoordinationIsSilentAfterALeaveAndStillDelivers() {
    a.channel.close();
    a.channels.open("memberlist.timers", ChannelHandler.NONE);
    var requests = a.channels.open(Channels.REQUESTS, a);
    b.channels.open(Channels.REQUESTS, b);
    requests.send(List.of("b"), new byte[] {'1'});
    network.runSeconds(5);
    aLeaves();
    long before = a.packets;

    network.runSeconds(10);
    assertThat(a.packets).isEqualTo(before);
    requests.send(List.of("b"), new byte[] {'2'});
    network.runSeconds(10);

    assertThat(b.heard).containsExactly("a:1", "a:2");
  }

  @Test
  void aPeerThatHasClosedCostsNoMorePacketsForMoreChannels() {
    var more = List.of("d", "e", "f", "g").stream().map(n -> b.channels.open(n, b)).toList();
    a.send("x");
    b.send("x");
    network.runSeconds(1);
    aLeaves();
    a.stop();
    long before = b.packets;

    more.forEach(channel -> channel.send(new byte[1]));
    network.runSeconds(10);

    assertThat(b.packets - before).as("the hellos of five seconds").isBetween(1L, 30L);
  }
}
