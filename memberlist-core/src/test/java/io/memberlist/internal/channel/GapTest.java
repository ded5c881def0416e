package io.memberlist.internal.channel;

import static io.memberlist.NodeState.ALIVE;
import static io.memberlist.NodeState.DEAD;
import static io.memberlist.NodeState.LEFT;
import static io.memberlist.internal.channel.Member.numbers;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.NodeState;
import io.memberlist.metrics.Metric;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A member is told when it may have missed messages, and not otherwise. */
class GapTest {

  private final Network network = new Network(1);
  private final Member a = network.join("a");
  private final Member b = network.join("b");

  private void exchangeFirstMessage() {
    a.send("first");
    network.runSeconds(3);
    b.heard.clear();
  }

  @Test
  void aFullBacklogDropsTheOldestAndOnlyTheSilentMemberNotices() {
    network.backlogBytes = 100_000;
    var sender = network.join("s");
    network.isolate("b");

    for (int i = 0; i < 1000; i++) {
      sender.sendNumbers(i, i + 1, 1000);
      network.runSeconds(0.005);
    }
    assertThat(sender.statistics.get(Metric.CHANNEL_BACKLOG)).isBetween(75_000L, 100_000L);
    network.heal();
    network.runSeconds(1);

    int dropped = (int) sender.statistics.get(Metric.CHANNEL_DROPPED_FULL);
    assertThat(a.heard).isEqualTo(numbers("s", 0, 1000));
    assertThat(b.heard.remove(0)).isEqualTo("s!DROPPED");
    assertThat(b.heard).isEqualTo(numbers("s", dropped, 1000));
    assertThat(b.statistics.get(Metric.CHANNEL_GAPS_DROPPED)).isEqualTo(1);
    assertThat(b.logged).singleElement().asString().startsWith("WARN Channel c may have missed");
    assertThat(sender.logged.get(0))
        .contains(
            "dropped messages for b",
            "raise memberlist.channels.backlog-bytes",
            "channels.backlogBytes) from 100000");
  }

  @Test
  void theSendersOwnSlowHandlerIsToldToo() {
    network.backlogBytes = 100_000;
    var alone = network.start("s");

    for (int i = 0; i < 500; i++) {
      alone.channel.send("s", (i + " ".repeat(1000)).getBytes(UTF_8));
    }
    network.runSeconds(1);

    int dropped = (int) alone.statistics.get(Metric.CHANNEL_DROPPED_FULL);
    assertThat(alone.heard.remove(0)).isEqualTo("s!DROPPED");
    assertThat(alone.heard).isEqualTo(numbers("s", dropped, 500));
  }

  @Test
  void anExpiredMessageIsReportedEvenIfNoOtherFollows() {
    exchangeFirstMessage();
    network.isolate("b");
    a.send("lost");
    network.runSeconds(61);

    network.heal();
    network.runSeconds(1);

    assertThat(b.heard).containsExactly("a!DROPPED");
    assertThat(a.statistics.get(Metric.CHANNEL_DROPPED_EXPIRED)).isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource({"10,a:meanwhile", "65,a!DROPPED", "600,a!DROPPED"})
  void aMemberThatReturnsFromTheDeadGetsItsMessagesOrAGap(int seconds, String expected) {
    exchangeFirstMessage();
    network.isolate("b");
    a.learn("b", DEAD);
    a.send("meanwhile");
    network.runSeconds(seconds);

    network.heal();
    a.learn("b", ALIVE);
    a.send("after");
    network.runSeconds(1);

    assertThat(b.heard).containsExactly(expected, "a:after");
    assertThat(a.logged).as("messages for the dead are no loss at the sender").isEmpty();
  }

  @Test
  void aNewcomerGetsWhatWasSentSinceItStartedAlthoughTheSenderHearsOfItLate() {
    a.send("ancient");
    network.runSeconds(100);
    a.send("before");
    network.runSeconds(1);
    var c = network.start("c");
    network.runSeconds(0.01);
    a.send("1");
    a.channel.send("c", "2".getBytes(UTF_8));
    a.channel.to(node -> node.name().equals("b")).send("not for c".getBytes(UTF_8));
    a.send("3");
    network.runSeconds(20);

    a.learn("c", ALIVE);
    network.runSeconds(1);

    assertThat(c.heard).containsExactly("a:1", "a:2", "a:3");
  }

  @Test
  void aSenderThatIsDeclaredDeadIsReportedOnceAndMayContinue() {
    exchangeFirstMessage();
    var stranger = network.join("stranger");

    b.learn("a", DEAD);
    b.learn(stranger.name, DEAD);
    b.learn("a", DEAD);
    a.send("back");
    network.runSeconds(10);
    b.learn("a", ALIVE);
    network.runSeconds(30);

    assertThat(b.heard).containsExactly("a!SENDER_FAILED", "a:back");
  }

  @Test
  void anIncompleteMessageOfAFailedSenderIsCoveredByTheGap() {
    network.streamsBlocked = (from, to) -> true;
    a.sendNumbers(0, 2, 500_000);
    network.runUntil(() -> b.payloadReceived > 100_000, ofSeconds(5));

    b.learn("a", DEAD);
    network.runSeconds(5);

    assertThat(b.heard).containsExactly("a!SENDER_FAILED", "a:1");
  }

  @Test
  void anActiveSenderThatVanishesWithoutAVerdictIsReported() {
    a.send("x");
    network.runSeconds(1);
    a.kill();
    network.runSeconds(10);

    assertThat(b.heard).containsExactly("a:x", "a!SENDER_FAILED");
  }

  @Test
  void aRestartedSenderIsReportedBeforeItsFirstMessage() {
    exchangeFirstMessage();

    network.join("a").send("again");
    network.runSeconds(1);

    assertThat(b.heard).containsExactly("a!SENDER_FAILED", "a:again");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void newsOfARestingSenderIsAGapOnlyIfAnotherProcessAnswers(boolean replaced) {
    exchangeFirstMessage();
    if (replaced) {
      network.start("a");
    }

    b.learn("a", NodeState.SUSPECT);
    b.learn("a", ALIVE);
    network.runSeconds(1);

    assertThat(b.heard).isEqualTo(replaced ? List.of("a!SENDER_FAILED") : List.of());
  }

  @Test
  void aPauseBeforeTheFirstAnswerReplaysNothingFromBeforeTheReceiversStart() {
    a.send("before");
    network.runSeconds(1);
    var c = network.start("c");
    a.learn("c", ALIVE);
    a.send("after");
    network.runSeconds(0);

    a.withoutWorkers = true;
    network.runSeconds(3);
    a.withoutWorkers = false;
    network.runSeconds(1);

    assertThat(c.heard).containsExactly("a:after");
  }

  @Test
  void aGapForANewcomerComesAfterNothingThatIsOlder() {
    network.backlogBytes = 100_000;
    var sender = network.join("s");
    var c = network.start("c");
    network.runSeconds(1);
    sender.channel.send("c", "by name".getBytes(UTF_8));
    sender.sendNumbers(0, 40, 1000);
    network.runSeconds(1);

    sender.learn("c", ALIVE);
    network.runSeconds(1);

    assertThat(c.heard.remove(0)).isEqualTo("s!DROPPED");
    assertThat(c.heard).isNotEmpty().isEqualTo(numbers("s", 40 - c.heard.size(), 40));
  }

  @Test
  void aNodeThatIsEndingItsLinksAcceptsNoMore() {
    exchangeFirstMessage();
    network.isolate("b");
    var running = new ArrayList<Boolean>();
    a.channel.schedule(
        Duration.ofMillis(100),
        () -> {
          running.add(a.channel.isRunning());
          a.send("too late");
        });

    a.stop();

    assertThat(running).containsExactly(false);
    assertThat(a.logged).singleElement().asString().contains("IllegalStateException");
  }

  @Test
  void aChannelThatIsClosedInTheMiddleOfAMessageIsToldWhenItIsOpenedAgain() {
    network.streamsBlocked = (from, to) -> true;
    a.sendNumbers(0, 1, 500_000);
    network.runUntil(() -> b.payloadReceived > 100_000, ofSeconds(5));
    a.kill();
    network.runSeconds(1);

    b.channel.close();
    b.learn("a", DEAD);
    b.channels.open("other", b);
    b.channels.open("c", b);
    network.runSeconds(1);

    assertThat(b.heard).containsExactly("a!NOT_OPEN");
  }

  @Test
  void aSenderThatLeavesDrainsAndStopsCausesNoGap() {
    exchangeFirstMessage();
    a.learn("a", LEFT);
    b.learn("a", LEFT);
    a.session.drainForLeave(ofSeconds(5).toNanos());
    network.runSeconds(30);
    b.channel.send("a", "reply".getBytes(UTF_8));
    network.runSeconds(1);

    a.send("last");
    a.stop();
    network.runSeconds(30);
    network.join("a").send("successor");
    network.runSeconds(1);

    assertThat(a.heard).containsExactly("b:reply");
    assertThat(b.heard).containsExactly("a:last", "a:successor");
  }

  @Test
  void aSenderThatCannotDeliverStopsInTimeAndBothSidesSaySo() {
    exchangeFirstMessage();
    network.isolate("b");
    a.send("lost");
    long start = network.now;

    a.learn("a", LEFT);
    a.session.drainForLeave(ofSeconds(5).toNanos());
    a.stop();
    assertThat(Duration.ofNanos(network.now - start)).isEqualTo(Duration.ofMillis(6500));
    b.learn("a", LEFT);
    network.runSeconds(2);

    assertThat(b.heard).containsExactly("a!SENDER_FAILED");
    assertThat(a.statistics.get(Metric.CHANNEL_DROPPED_STOPPED)).isEqualTo(1);
    assertThat(a.logged).singleElement().asString().contains("stopped before they were confirmed");
  }

  @Test
  void aChannelThatIsOpenedLateIsToldAndTheSenderGetsItsMessagesBack() {
    b.channel.close();
    a.send("early");
    network.runSeconds(1);

    b.channels.open("c", b);
    network.runSeconds(0);
    assertThat(b.heard).containsExactly("a!NOT_OPEN");
    a.send("late");
    network.runSeconds(1);

    assertThat(b.heard).containsExactly("a!NOT_OPEN", "a:late");
    assertThat(a.refusals).containsExactly("b NOT_OPEN early");
  }

  @Test
  void aMessageBeyondTheReceiversBudgetIsAGap() {
    network.backlogBytes = 100_000;
    var small = network.join("small");

    a.sendNumbers(0, 1, 2_000_000);
    a.send("next");
    network.runSeconds(1);

    assertThat(small.heard).containsExactly("a!DROPPED", "a:next");
    assertThat(small.logged.get(0)).contains("2000000 bytes", "channels.backlogBytes");
  }

  @Test
  void aMemberWithoutChannelsGetsNoByteOfAMessage() {
    a.send("before it joined");
    network.runSeconds(1);
    var go = network.join("go");
    go.withoutChannels = true;

    for (int i = 0; i < 100; i++) {
      a.sendNumbers(i, i + 1, 1);
      network.runSeconds(0.1);
    }
    network.runSeconds(100);

    assertThat(go.payloadReceived).isZero();
    assertThat(go.packets).as("one plain ack in five seconds").isEqualTo(3);
    assertThat(a.refusals)
        .isEqualTo(IntStream.range(0, 100).mapToObj(i -> "go NO_CHANNELS " + i).toList());
    assertThat(a.logged).isEmpty();
    assertThat(network.isIdle()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anUpgradeThatNobodyNoticedEndsInAGap(boolean sendsItself) {
    b.withoutChannels = true;
    a.send("for the old version");
    network.runSeconds(1);
    var upgraded = network.start("b");
    upgraded.learn("a", ALIVE);
    network.runSeconds(1);

    a.send("refused by mistake");
    network.runSeconds(0.1);
    if (sendsItself) {
      upgraded.send("hello");
    }
    network.runSeconds(sendsItself ? 0.1 : 4);

    assertThat(upgraded.heard).containsExactly("a!DROPPED");
  }

  @Test
  void aLinkComesToRestEvenIfItsReceiverIsListedAnewMeanwhile() {
    var cluster = new Network(1);
    var sender = cluster.join("s");
    var receiver = cluster.join("r");
    sender.send("x");
    cluster.runSeconds(0.5);

    sender.learn("r", NodeState.LEFT);
    cluster.runSeconds(0.1);
    sender.learn("r", NodeState.ALIVE);
    cluster.runSeconds(30);

    assertThat(receiver.heard).containsExactly("s:x");
  }
}
