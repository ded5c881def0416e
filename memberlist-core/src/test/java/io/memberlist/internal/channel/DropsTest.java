package io.memberlist.internal.channel;

import static org.assertj.core.api.Assertions.assertThat;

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
  void aMemberThatConfirmsNothingForAMinuteIsAWarningOnEveryChannel() {
    sendUnheard("memberlist.coordinator", "b");

    network.runSeconds(61);

    assertDropped("WARN", Metric.CHANNEL_DROPPED_EXPIRED);
  }
}
