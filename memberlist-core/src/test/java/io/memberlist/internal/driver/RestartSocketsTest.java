package io.memberlist.internal.driver;

import io.memberlist.Config;
import io.memberlist.Memberlist;
import io.memberlist.metrics.Metric;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * A member's end and return on real sockets. Suspicions, push/pulls and rejoin rounds outlast the
 * tests, so only the standing connections and the search for seeds can bring the news.
 */
@Tag("sockets")
class RestartSocketsTest {

  private static final Duration NEVER = Duration.ofDays(1);

  @RegisterExtension final Nodes nodes = new Nodes();

  private static Config.Builder patient(Config.Builder config) {
    return config
        .probeInterval(Duration.ofMillis(500))
        .probeTimeout(Duration.ofMillis(400))
        .suspicionMult(10_000)
        .pushPullInterval(NEVER)
        .detection(detection -> detection.withCrashEvidence(true))
        .rejoin(rejoin -> rejoin.withEnabled(true).withInterval(NEVER));
  }

  private Memberlist joining(String name, Memberlist seed) {
    var node = nodes.start(name, RestartSocketsTest::patient);
    node.join(List.of(Nodes.seed(seed)));
    return node;
  }

  @Test
  void aMemberThatEndsWithoutLeavingIsDroppedByAll() {
    var a = nodes.start("a", RestartSocketsTest::patient);
    var b = joining("b", a);
    var c = joining("c", a);
    Nodes.members(b, 3);
    // Only its two watchers dial c. They have their acks long before it has sent five more probes.
    Nodes.eventually(() -> c.statistics().get(Metric.TCP_ACCEPT) >= 2);
    long probes = c.statistics().get(Metric.MESSAGES_SENT_PROBE);
    Nodes.eventually(() -> c.statistics().get(Metric.MESSAGES_SENT_PROBE) > probes + 4);

    c.shutdown();

    Nodes.members(a, 2);
    Nodes.members(b, 2);
  }

  @Test
  void aSeedThatReturnsKnowingNobodyIsFound() {
    var seed = nodes.start("seed", RestartSocketsTest::patient);
    var b = joining("b", seed);
    var c = joining("c", seed);
    Nodes.members(b, 3);
    int port = seed.config().bindPort();
    seed.leave(Nodes.PATIENCE);
    seed.shutdown();
    Nodes.members(b, 2);
    Nodes.members(c, 2);

    var returned = nodes.start("seed", config -> patient(config).bindPort(port));

    Nodes.members(returned, 3);
    Nodes.members(b, 3);
    Nodes.members(c, 3);
  }
}
