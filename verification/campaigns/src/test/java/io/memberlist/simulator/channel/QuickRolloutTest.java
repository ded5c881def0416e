package io.memberlist.simulator.channel;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.simulator.SimCluster;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Both old members leave within seconds, and the first is still working when the second is gone.
 */
class QuickRolloutTest {

  @ParameterizedTest(name = "seed {0}, {1} ms apart")
  @CsvSource({
    "1, 3100",
    "2, 4200",
    "3, 5300",
    "4, 7600",
    "5, 20100",
    "6, 100",
    "7, 700",
    "8, 1300",
    "9, 2400"
  })
  void theFirstStillReachesANewcomerThatJoinedThroughTheSecond(long seed, int millisApart) {
    rollOut(seed, millisApart, false);
  }

  @ParameterizedTest(name = "seed {0}, {1} ms apart")
  @CsvSource({"1, 100", "2, 1300", "3, 2400", "4, 7600"})
  void andOneThatJoinedAfterTheLeaveOfTheSecond(long seed, int millisApart) {
    rollOut(seed, millisApart, true);
  }

  @Test
  void anotherClusterThatTakesTheAddressOfTheSecondGetsNothing() {
    var sim = SimCluster.of(1).nodes(2).improved().withoutHash().off();
    var first = sim.node(0).memberlist(sim.node(0).config());
    var second = sim.node(1).memberlist(sim.node(1).config());
    var channel = first.channel("prices", (sender, message) -> {});
    first.start();
    second.start();
    sim.node(0).join(sim.node(1));
    sim.run(ofSeconds(5));
    first.leave(ofSeconds(5));
    second.leave(ofSeconds(5));
    sim.run(ofMillis(1600));
    second.shutdown();

    var stranger = sim.node(1).memberlist(sim.node(1).config().toBuilder().name("x").build());
    var received = new ArrayList<Byte>();
    stranger.channel("prices", (sender, message) -> received.add(message[0]));
    stranger.start();
    sim.run(ofSeconds(2));
    channel.send(new byte[] {7});
    sim.run(ofSeconds(2));

    assertThat(received).isEmpty();
    assertThat(first.node("x")).isEmpty();
  }

  private static void rollOut(long seed, int millisApart, boolean joinsLast) {
    var sim = SimCluster.of(seed).nodes(3).improved().withoutHash().off();
    var nodes = sim.nodes().stream().map(each -> each.memberlist(each.config())).toList();
    var first = nodes.get(0);
    var second = nodes.get(1);
    var newcomer = nodes.get(2);
    var received = new ArrayList<Byte>();
    var channel = first.channel("prices", (sender, message) -> {});
    second.channel("prices", (sender, message) -> {});
    newcomer.channel("prices", (sender, message) -> received.add(message[0]));
    first.start();
    second.start();
    sim.node(0).join(sim.node(1));
    sim.run(ofSeconds(5));

    first.leave(ofSeconds(5));
    sim.run(ofMillis(millisApart));
    if (joinsLast) {
      second.leave(ofSeconds(5));
      sim.run(ofMillis(700));
    }
    newcomer.start();
    sim.node(2).join(sim.node(1));
    sim.run(ofMillis(50));
    second.leave(ofSeconds(5));
    sim.run(ofSeconds(1));
    second.shutdown();
    sim.run(ofSeconds(2));
    channel.send(new byte[] {7});
    first.shutdown();
    sim.run(ofSeconds(1));

    assertThat(received).containsExactly((byte) 7);
  }
}
