package io.memberlist.cluster.internal.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.channel.Channel;
import io.memberlist.cluster.request.Codec;
import io.memberlist.cluster.request.RequestLimits;
import io.memberlist.cluster.request.RequestType;
import io.memberlist.cluster.request.Requests;
import io.memberlist.test.VirtualCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * The probe, by which a sender learns that its earlier messages have arrived, as the release writes
 * it. Members exchange it during an upgrade, so a new format adds a sample and changes none.
 */
class ReleasedProbeTest {

  private static final HexFormat HEX = HexFormat.of();
  private static final Duration LIMIT = Duration.ofSeconds(10);
  private static final String NUMBER = "0000000000000102";
  private static final String NO_TIMEOUT_AND_NO_TYPE = "00000000" + "00";

  private final VirtualCluster cluster = VirtualCluster.of(1).nodes(2).joined();
  private final Requests current =
      Requests.open(cluster.node("node-1").memberlist(), RequestLimits.DEFAULT);
  private final List<String> heard = new ArrayList<>();
  private final Channel released =
      cluster
          .node("node-2")
          .memberlist()
          .channel("memberlist.requests", (_, bytes) -> heard.add(HEX.formatHex(bytes)));

  @AfterEach
  void close() {
    cluster.close();
  }

  @Test
  void aProbeFollowsALargeQuestion() {
    var page = new RequestType<>("page", Codec.TEXT, Codec.TEXT);

    var _ = current.ask("node-2", page, "x".repeat(100_000));

    cluster.awaitUntil(() -> heard.size() >= 2, LIMIT);
    assertThat(heard.get(1)).matches("01.{16}" + NO_TIMEOUT_AND_NO_TYPE);
  }

  @Test
  void aProbeIsAnsweredWithAFailureOfItsNumber() {
    released.send("node-1", HEX.parseHex("01" + NUMBER + NO_TIMEOUT_AND_NO_TYPE));

    cluster.awaitUntil(() -> !heard.isEmpty(), LIMIT);
    assertThat(heard).singleElement().asString().startsWith("03" + NUMBER + "00");
  }
}
