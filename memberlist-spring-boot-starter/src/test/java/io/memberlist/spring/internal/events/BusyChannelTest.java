package io.memberlist.spring.internal.events;

import static org.awaitility.Awaitility.await;

import io.memberlist.channel.ChannelHandler;
import io.memberlist.metrics.Metric;
import io.memberlist.spring.test.TestApplication;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The starter must not wrap the transport, because that would switch keep-alive off. */
@Tag("sockets")
class BusyChannelTest {

  @Test
  void twoApplicationsReuseTheirConnection() {
    try (var a = TestApplication.startWithoutWeb(List.of(), "memberlist.name=a");
        var b = TestApplication.startWithoutWeb(List.of(), "memberlist.name=b")) {
      b.memberlist().channel("notes", ChannelHandler.NONE);
      var channel = a.memberlist().channel("notes", ChannelHandler.NONE);
      a.memberlist().join(List.of(b.seed()));

      await()
          .pollInterval(Duration.ofMillis(20))
          .atMost(Duration.ofMinutes(1))
          .until(() -> {
            channel.send(new byte[9_000]);
            return a.memberlist().statistics().get(Metric.CHANNEL_CONNECTIONS_REUSED) > 0;
          });
    }
  }
}
