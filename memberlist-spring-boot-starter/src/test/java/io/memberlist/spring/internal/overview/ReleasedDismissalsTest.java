package io.memberlist.spring.internal.overview;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Memberlist;
import io.memberlist.channel.Channel;
import io.memberlist.test.VirtualCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Dismissals and their answers as the release writes them. Members exchange them during an upgrade,
 * so a new format adds a sample and changes none.
 */
class ReleasedDismissalsTest {

  private static final HexFormat HEX = HexFormat.of();
  private static final Duration LIMIT = Duration.ofMinutes(1);
  private static final String NUMBER = "0000000000000102";

  /** The time-out of 1,500 ms, and the type {@code dismiss}. */
  private static final String DISMISS = "000005dc" + "076469736d697373";

  private static final String NODE_3 = "6e6f64652d33";

  private final VirtualCluster cluster = VirtualCluster.of(1).nodes(3).joined();
  private final Memberlist node = cluster.node("node-1").memberlist();
  private final Dismissals current = new Dismissals(node);
  private final List<String> heard = new ArrayList<>();
  private final Channel released =
      cluster
          .node("node-2")
          .memberlist()
          .channel("memberlist.dismissals", (_, bytes) -> heard.add(HEX.formatHex(bytes)));

  @AfterEach
  void close() {
    cluster.close();
  }

  @Test
  void aFailedMemberIsForgotten() {
    cluster.node("node-3").kill();
    cluster.awaitUntil(() -> !node.missing().isEmpty(), LIMIT);

    released.send("node-1", HEX.parseHex("01" + NUMBER + DISMISS + NODE_3));

    assertThat(awaitMessage()).isEqualTo("02" + NUMBER + "01");
    assertThat(node.missing()).isEmpty();
  }

  @Test
  void aLivingMemberIsKept() {
    released.send("node-1", HEX.parseHex("01" + NUMBER + DISMISS + NODE_3));

    assertThat(awaitMessage()).isEqualTo("02" + NUMBER + "00");
  }

  @ParameterizedTest
  @CsvSource({"00, false", "01, true"})
  void aDismissalAndItsAnswer(String answer, boolean forgotten) {
    var result = current.ask(List.of("node-2"), "größe");
    var question = awaitMessage();
    assertThat(question).matches("01.{16}" + DISMISS + "6772c3b6c39f65");

    released.send("node-1", HEX.parseHex("02" + question.substring(2, 18) + answer));

    cluster.awaitUntil(result::isDone, LIMIT);
    assertThat(result).isCompletedWithValue(forgotten);
  }

  private String awaitMessage() {
    cluster.awaitUntil(() -> !heard.isEmpty(), LIMIT);
    return heard.getFirst();
  }
}
