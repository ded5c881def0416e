package io.memberlist.internal.channel;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.channel.Channel;
import io.memberlist.channel.ChannelHandler;
import io.memberlist.metrics.Metric;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Every dropped message is counted, and is a warning unless a stop explains it and nobody needs it.
 */
class DropsTest {

  private final Network network = new Network(1);
  private final Member a = network.join("a");

  private void sendUnheard(String channel, String to) {
    network.join("b");
    network.isolate("b");
    a.channels.open(channel, ChannelHandler.NONE).send(to, new byte[1]);
  }

  private void assertDropped(String level, Metric reason) {
    assertThat(a.statistics.get(reason)).isOne();
    assertThat(a.logged).singleElement().asString().startsWith(level).contains("dropped messages");
  }

  @ParameterizedTest
  @CsvSource({
    "memberlist.coordinator, INFO",
    "memberlist.ownership, INFO",
    "memberlist.events, WARN",
    "memberlist.caches, WARN",
    "memberlist.websocket, WARN",
    "memberlist.bus, WARN",
    "prices, WARN"
  })
  void atAStop(String channel, String level) {
    sendUnheard(channel, "b");

    a.stop();

    assertDropped(level, Metric.CHANNEL_DROPPED_STOPPED);
  }

  @ParameterizedTest
  @CsvSource({"memberlist.coordinator, INFO", "memberlist.events, WARN"})
  void forANodeThatWasNeverListed(String channel, String level) {
    sendUnheard(channel, "stopping");

    network.runSeconds(61);

    assertDropped(level, Metric.CHANNEL_DROPPED_EXPIRED);
  }

  @Test
  void aFloodOnOneChannelDropsNoMessageThatIsUnderWayOnAQuietOne() {
    var b = network.join("b");
    b.channels.open("flood", ChannelHandler.NONE);
    var flood = a.channels.open("flood", ChannelHandler.NONE);
    a.send("first");
    network.runSeconds(1);
    a.send("unconfirmed");
    network.runSeconds(0.0007);
    a.send("unsent");
    a.channel.send("b", "named".getBytes(UTF_8));

    for (int i = 0; i < 200; i++) {
      flood.send("b", new byte[200_000]);
    }
    network.runSeconds(5);

    assertThat(b.heard).containsExactly("a:first", "a:unconfirmed", "a:unsent", "a:named");
    assertThat(a.logged).isNotEmpty().allMatch(line -> line.contains("Channel flood dropped"));
  }

  @Test
  void theLargestMessageDisplacesOlderOnesOfOtherChannels() {
    var b = network.join("b");
    network.join("frozen");
    network.isolate("frozen");
    for (int i = 0; i < 30; i++) {
      a.channels.open("old-" + i, ChannelHandler.NONE).send("frozen", new byte[1 << 20]);
    }
    network.runSeconds(1);

    a.channel.send("b", new byte[Channel.MAX_MESSAGE_BYTES]);
    network.runSeconds(20);

    assertThat(b.heard.stream().map(String::length)).containsExactly(2 + Channel.MAX_MESSAGE_BYTES);
  }

  @Test
  void aMemberThatConfirmsNothingForAMinuteIsAWarningOnEveryChannel() {
    sendUnheard("memberlist.coordinator", "b");

    network.runSeconds(61);

    assertDropped("WARN", Metric.CHANNEL_DROPPED_EXPIRED);
  }
}
