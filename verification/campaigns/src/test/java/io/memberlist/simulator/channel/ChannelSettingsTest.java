package io.memberlist.simulator.channel;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Named.named;

import io.memberlist.Config;
import io.memberlist.simulator.SimCluster;
import io.memberlist.simulator.SimClusterBuilder;
import io.memberlist.simulator.network.LinkConditions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Channels under the settings that campaigns do not vary. */
@Tag("long")
class ChannelSettingsTest {

  private static SimClusterBuilder encrypted() {
    return SimCluster.of(1).nodes(3).withoutHash().config(c -> c.secretKey(new byte[16]));
  }

  static Stream<Named<SimClusterBuilder>> clusters() {
    var far = LinkConditions.DEFAULT.withDelay(ofMillis(290), ofMillis(310));
    return Stream.of(
        named("the smallest packets", encrypted().config(c -> c.udpBufferSize(512))),
        named(
            "long names",
            encrypted().config((i, c) -> c.name(i + "n".repeat(127)).label("l".repeat(255)))),
        named("protocol version 1", encrypted().config(c -> c.protocolVersion(1))),
        named("required names", encrypted().config(c -> c.requireNodeNames(true))),
        named("300 ms each way", encrypted().preset(Config::wan).network(far)));
  }

  @ParameterizedTest
  @MethodSource("clusters")
  void messagesArriveWithoutAGapDirectlyAndThroughARelay(SimClusterBuilder builder) {
    var cluster = new ChannelCluster(builder);
    cluster.sim.network().partition(List.of(0), List.of(2));

    cluster.deliver(1, 100);
    cluster.deliver(1, 1_300);
    cluster.deliver(1_000, 100);
    cluster.sim.run(ofSeconds(15));

    assertThat(cluster.ledger.gaps()).isEmpty();
  }
}
