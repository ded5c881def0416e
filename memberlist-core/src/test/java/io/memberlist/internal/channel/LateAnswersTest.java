package io.memberlist.internal.channel;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.metrics.Metric;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Late answers slow a sender down, and it still reaches everybody. */
class LateAnswersTest {

  private static final long TWO_SECONDS = ofSeconds(2).toNanos();

  private final Network network = new Network(1);
  private final Member a = network.join("a");
  private final List<Member> others =
      IntStream.range(0, 30).mapToObj(i -> network.join("m" + i)).toList();
  private final Member first = others.get(0);

  LateAnswersTest() {
    sendEachSecond(1);
  }

  private void sendEachSecond(int seconds) {
    for (int i = 0; i < seconds; i++) {
      a.send("x");
      network.runSeconds(1);
    }
  }

  private void losePacketsToTheFirstTwenty() {
    var names = others.subList(0, 20).stream().map(member -> member.name).toList();
    network.packetsBlocked = (from, to) -> names.contains(to);
  }

  private void answersTakeFourSeconds() {
    network.latency = TWO_SECONDS;
    sendEachSecond(12);
  }

  private void assertArrives(Member at, Duration limit) {
    a.send("last");
    assertThat(network.runUntil(() -> at.heard.contains("a:last"), limit)).isTrue();
  }

  private void assertAllArrivedWithoutAGap(int messages) {
    network.latency = Network.LATENCY;
    network.loss = 0;
    network.runSeconds(15);
    for (var member : others) {
      assertThat(member.heard).as(member.name).hasSize(messages).noneMatch(e -> e.contains("!"));
    }
  }

  @Test
  void aSenderWhoseAnswersComeLateSendsLessThanAPacketForEachMessage() {
    answersTakeFourSeconds();
    long packets = a.packets;
    long streams = a.streams;

    sendEachSecond(20);

    assertThat(a.packets - packets).isLessThan(20L * others.size());
    assertThat(a.streams).isEqualTo(streams);
    assertThat(a.statistics.get(Metric.CHANNEL_POSTPONED_PACKET)).isPositive();
    assertThat(a.logged).anyMatch(line -> line.contains("gets its answers late"));
    assertAllArrivedWithoutAGap(33);
  }

  @Test
  void lateAnswersAndLossTogetherCauseNoGap() {
    network.latency = ofMillis(500).toNanos();
    network.loss = 0.1;

    sendEachSecond(60);

    assertAllArrivedWithoutAGap(61);
  }

  @Test
  void theBudgetKeepsNoReceiverWaitingUntilItReportsAGap() {
    network.latency = ofMillis(1400).toNanos();
    sendEachSecond(12);
    losePacketsToTheFirstTwenty();
    sendEachSecond(4);
    network.heal();
    sendEachSecond(15);

    assertAllArrivedWithoutAGap(32);
  }

  @Test
  void aCutRightAfterLateAnswersCausesNoGap() {
    answersTakeFourSeconds();
    network.latency = Network.LATENCY;
    network.isolate("a");
    sendEachSecond(6);
    network.heal();

    assertAllArrivedWithoutAGap(19);
  }

  @Test
  void promptAnswersRestoreThePaceOfRepairs() {
    answersTakeFourSeconds();
    network.latency = Network.LATENCY;
    sendEachSecond(6);
    network.cut((from, to) -> from.equals("a") && to.equals(first.name));

    assertArrives(first, ofMillis(100));
  }

  @Test
  void aSlowSenderStillReachesAMemberOnABrokenPath() {
    answersTakeFourSeconds();
    network.cut((from, to) -> from.equals("a") && to.equals(first.name));
    a.send("last");

    sendEachSecond(30);

    assertThat(first.heard).contains("a:last");
  }

  @Test
  void aSlowSenderKeepsUsingTheStreamsThatHaveSucceeded() {
    losePacketsToTheFirstTwenty();
    sendEachSecond(2);
    answersTakeFourSeconds();

    assertArrives(others.get(19), ofMillis(100));
    assertThat(a.statistics.get(Metric.CHANNEL_POSTPONED_STREAM)).isZero();
  }

  @Test
  void aSlowSenderTriesFewRelaysAndStreamsAtOnceUntilAllAreReached() {
    network.latency = ofMillis(400).toNanos();
    sendEachSecond(10);
    losePacketsToTheFirstTwenty();

    sendEachSecond(30);

    assertThat(a.statistics.get(Metric.CHANNEL_POSTPONED_STREAM)).isPositive();
    assertThat(a.statistics.get(Metric.CHANNEL_POSTPONED_RELAY)).isPositive();
    assertThat(a.channel.flush(ofSeconds(5))).isTrue();
  }

  @ParameterizedTest(name = "after late answers: {0}")
  @ValueSource(booleans = {false, true})
  void aStoppingSenderWhosePacketsAreLostReachesEverybody(boolean late) {
    if (late) {
      answersTakeFourSeconds();
      network.latency = Network.LATENCY;
      network.runSeconds(4);
    }
    network.packetsBlocked = (from, to) -> true;

    a.send("last");
    a.stop();

    assertThat(others).allMatch(member -> member.heard.contains("a:last"));
  }

  @Test
  void aStoppingSenderRepeatsWithinASecondHoweverLateItsAnswersAre() {
    answersTakeFourSeconds();
    network.isolate("a");
    network.runSeconds(2.5);
    a.send("last");
    network.runSeconds(0.01);
    network.latency = Network.LATENCY;
    network.heal();

    a.stop();

    assertThat(others).allMatch(member -> member.heard.contains("a:last"));
  }
}
