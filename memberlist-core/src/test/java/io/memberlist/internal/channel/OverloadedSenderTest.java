package io.memberlist.internal.channel;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.metrics.Metric;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A sender whose answers come very late does not send to all its many members at once. */
class OverloadedSenderTest {

  private final Network network = new Network(1);
  private final Member a = network.join("a");
  private List<Member> others = List.of();
  private int sent;

  /** Ends when the links have just come to rest, and the lateness is not yet forgotten. */
  private void answersAreLate(int members, int oneWayMillis) {
    others = IntStream.range(0, members).mapToObj(i -> network.join("m" + i)).toList();
    send("x");
    network.runSeconds(1);
    network.latency = ofMillis(oneWayMillis).toNanos();
    send("x");
    network.runSeconds(3 + oneWayMillis / 250.0);
  }

  private void send(String message) {
    sent++;
    a.send(message);
  }

  private long receiversOf(String message) {
    return others.stream().filter(member -> member.heard.contains("a:" + message)).count();
  }

  private void assertAllArrivedWithoutAGap() {
    for (var member : others) {
      assertThat(member.heard).as(member.name).hasSize(sent).noneMatch(e -> e.contains("!"));
    }
  }

  @ParameterizedTest(name = "{0} members, {1} ms each way")
  @CsvSource({"100, 500, 8", "100, 100, 100", "60, 500, 60"})
  void onlyAVeryLateSenderWithManyLinksHoldsMessagesBack(int members, int millis, int reached) {
    answersAreLate(members, millis);

    send("last");
    network.runSeconds((millis + 1) / 1000.0);

    assertThat(receiversOf("last")).isEqualTo(reached);
    network.runSeconds(30);
    assertAllArrivedWithoutAGap();
  }

  @ParameterizedTest(name = "after {0} s")
  @CsvSource({"10, 10", "31, 100"})
  void aSenderThatIsStillALittleLateHoldsBackForHalfAMinute(int seconds, int reached) {
    answersAreLate(100, 500);
    network.latency = ofMillis(50).toNanos();
    for (int i = 0; i < seconds; i++) {
      a.channel.send(List.of("m0", "m1"), new byte[1]);
      network.runSeconds(1);
    }

    send("last");
    network.runSeconds(0.051);

    // The budget is 8, and the two receivers that expect more need none.
    assertThat(receiversOf("last")).isEqualTo(reached);
  }

  @Test
  void promptAnswersReleaseWhatWasHeldBack() {
    answersAreLate(100, 500);
    network.latency = Network.LATENCY;

    send("last");
    network.runSeconds(0.26);

    assertAllArrivedWithoutAGap();
    assertThat(a.statistics.get(Metric.CHANNEL_POSTPONED_PACKET)).isPositive();
    assertThat(a.logged).anyMatch(line -> line.contains("postpone some packets"));
  }

  @Tag("long")
  @Test
  void noMessageIsHeldBackUntilTheBacklogDropsIt() {
    answersAreLate(300, 400);

    send("last");
    network.runSeconds(52);

    assertAllArrivedWithoutAGap();
  }

  @Test
  void aStoppingSenderHoldsNothingBack() {
    answersAreLate(100, 300);

    send("last");
    a.stop();

    assertAllArrivedWithoutAGap();
  }
}
