package io.memberlist.internal.channel;

import static io.memberlist.NodeState.ALIVE;
import static io.memberlist.NodeState.DEAD;
import static io.memberlist.internal.channel.Member.numbers;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.metrics.Metric;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Messages arrive once and in order over whatever path is left. */
class DeliveryTest {

  private final Network network = new Network(1);
  private final Member a = network.join("a");
  private final Member b = network.join("b");
  private final Member c = network.join("c");

  @Test
  void aNodeThatSendsNothingHasNoPacketsAndNoTimers() {
    a.learn("b", DEAD);
    network.runSeconds(0);

    assertThat(network.isIdle()).isTrue();
    assertThat(a.packets).isZero();
    assertThat(a.channel.backlog()).isZero();
    assertThat(a.channel.flush(Duration.ZERO)).isTrue();
  }

  @Test
  void aNodeFallsSilentAgainAfterItsMessages() {
    a.send("x");
    network.runSeconds(75);

    assertThat(b.heard).containsExactly("a:x");
    assertThat(a.heard).isEmpty();
    assertThat(a.packets)
        .as("a hello, the message, an answer and a rest, for each of two")
        .isEqualTo(8);
    assertThat(network.isIdle()).isTrue();
  }

  @Test
  void aSteadyFloodDoesNotWakeAThreadForEachMessage() {
    int count = 20_000;
    for (int i = 0; i < count; i++) {
      a.sendNumbers(i, i + 1, 100);
      network.runSeconds(10e-6);
    }
    network.runSeconds(0.02);

    assertThat(b.heard).isEqualTo(numbers("a", 0, count));
    assertThat(c.heard).isEqualTo(b.heard);
    assertThat(a.tasks).isLessThan(count / 10);
  }

  @Test
  void aBatchThatIsStuckOnItsWayToOneMemberDelaysNoMessageToAnother() {
    a.send("hello");
    network.runSeconds(1);
    network.streamsBlocked = (_, to) -> to.equals("c");
    a.sendNumbers(0, 100, 100);
    network.runSeconds(0.02);

    for (var text : List.of("one", "two")) {
      a.send(text);
      network.runSeconds(1.1 * Network.LATENCY / 1e9);
      assertThat(b.heard).endsWith("a:" + text);
    }
    assertThat(c.heard).containsExactly("a:hello");
  }

  @Test
  void aListenerKeepsNoStateForOtherListenersUntilItSends() {
    a.send("x");
    network.runSeconds(75);
    assertThat(b.session.sender().peer("c")).isNull();

    b.send("y");
    network.runSeconds(1);
    assertThat(a.heard).containsExactly("b:y");
    assertThat(c.heard).containsExactly("a:x", "b:y");
  }

  @Test
  void aListenerFindsARelayToAskWhetherItsSenderHasBeenReplaced() {
    a.send("x");
    network.runSeconds(75);
    network.packetsBlocked = (from, to) -> !from.equals("c") && !to.equals("c");
    network.streamsBlocked = network.packetsBlocked;

    a.kill();
    var successor = network.start("a");
    successor.learn("c", ALIVE);
    b.learn("a", ALIVE);
    network.runSeconds(1);

    assertThat(b.heard).containsExactly("a:x", "a!SENDER_FAILED");
  }

  @Test
  void aMessageToAKnownMemberTakesOneTrip() {
    a.send("first");
    network.runSeconds(1);
    long start = network.now;

    a.send("second");
    network.runUntil(() -> b.heard.size() == 2, ofSeconds(1));

    assertThat(network.now - start).isEqualTo(Network.LATENCY);
  }

  @Test
  void theReceiptsOfALoneMessageWakeNoWorkerAndCauseNoRepetition() {
    a.send("first");
    network.runSeconds(1);
    long tasks = a.tasks;
    long packets = a.packets;

    a.send("second");
    network.runSeconds(0.01);
    assertThat(a.tasks - tasks).as("the round that sends").isEqualTo(1);

    network.runSeconds(1);
    assertThat(a.packets - packets).isEqualTo(2);
    assertThat(a.channel.backlog()).isZero();
  }

  @Test
  void aMessageThatWaitsForAReceiptLeavesWhenThatComes() {
    a.send("first");
    network.runSeconds(1);
    long start = network.now;

    for (var text : List.of("1", "2", "3")) {
      a.send(text);
      network.runSeconds(0.0001);
    }
    network.runUntil(() -> b.heard.size() == 4, ofSeconds(1));

    assertThat(network.now - start).isEqualTo(3 * Network.LATENCY);
  }

  @Test
  void aFlushOrAPollLearnsOfAReceiptWhenItComes() {
    a.send("first");
    network.runSeconds(1);
    long start = network.now;

    a.send("second");
    assertThat(a.channel.flush(ofSeconds(1))).isTrue();
    a.send("third");
    network.runUntil(() -> a.channel.backlog() == 0, ofSeconds(1));

    assertThat(network.now - start).isEqualTo(4 * Network.LATENCY);
  }

  @Test
  void aBurstGoesInBatchesWithoutRepetition() {
    a.sendNumbers(0, 50_000, 100);

    assertThat(a.channel.backlog()).isEqualTo(50_000 * 104);
    assertThat(a.channel.flush(ofSeconds(1))).isTrue();
    assertThat(b.heard).isEqualTo(numbers("a", 0, 50_000));
    assertThat(b.payloadReceived).isEqualTo(50_000 * 104);
    assertThat(a.streams).as("for each of two, five to reach 1 MiB and then four").isEqualTo(18);
    assertThat(b.statistics.get(Metric.CHANNEL_RECEIVED)).isEqualTo(50_000);
  }

  @Test
  void aSteadyFlowOpensAtMostAHundredStreamsASecond() {
    for (int i = 0; i < 1000; i++) {
      a.channel.send("b", new byte[10_000]);
      network.runSeconds(0.001);
    }
    network.runSeconds(0.1);

    assertThat(b.heard).hasSize(1000);
    assertThat(a.streams)
        .as("the first, small batches are full and do not wait")
        .isLessThanOrEqualTo(103);
  }

  @Test
  void theOrderHoldsAcrossAllWaysOfAddressing() {
    var notC = a.channel.to(node -> !node.name().equals("c"));

    a.send("1");
    notC.send("2".getBytes(UTF_8));
    a.channel.send(List.of("b", "c", "b"), "3".getBytes(UTF_8));
    a.channel.send("a", "4".getBytes(UTF_8));
    notC.send(new byte[0]);
    network.runSeconds(1);

    assertThat(a.heard).containsExactly("a:2", "a:4", "a:");
    assertThat(b.heard).containsExactly("a:1", "a:2", "a:3", "a:");
    assertThat(c.heard).containsExactly("a:1", "a:3");
  }

  static LongStream seeds() {
    return LongStream.range(0, 12);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void everySizeSurvivesLossRepetitionAndReordering(long seed) {
    network.random.setSeed(seed);
    network.loss = 0.3;
    int[] sizes = {1, 100, 1150, 1300, 9000, 70_000};

    for (int i = 0; i < 100; i++) {
      a.sendNumbers(i, i + 1, sizes[network.random.nextInt(sizes.length)]);
      network.runSeconds(network.random.nextInt(3) * 0.01);
    }
    network.runSeconds(20);

    assertThat(b.heard).isEqualTo(numbers("a", 0, 100));
    assertThat(c.heard).isEqualTo(b.heard);
    assertThat(a.logged).isEmpty();
  }

  @ParameterizedTest(name = "packets {0}, streams {1}, link broken {2}")
  @CsvSource({
    "false,true,false",
    "true,false,false",
    "true,true,true",
    "false,true,true",
    "true,false,true"
  })
  void anyRemainingPathIsFound(boolean packets, boolean streams, boolean broken) {
    network.cut((from, to) -> broken && from.equals("a") && to.equals("b"));
    network.packetsBlocked = network.packetsBlocked.or((from, to) -> !packets);
    network.streamsBlocked = network.streamsBlocked.or((from, to) -> !streams);

    a.channel.send("b", "0".getBytes(UTF_8));
    assertThat(network.runUntil(() -> b.heard.size() == 1, ofSeconds(4))).isTrue();
    a.sendNumbers(1, 10_000, 100);

    assertThat(a.channel.flush(ofSeconds(3))).isTrue();
    assertThat(b.heard).isEqualTo(numbers("a", 0, 10_000));
  }

  @Test
  void theRelayIsLeftOnceTheLinkHasHealed() {
    network.cut((from, to) -> from.equals("a") && to.equals("b"));
    a.channel.send("b", new byte[1]);
    network.runSeconds(1);
    network.heal();
    a.channel.send("b", new byte[1]);
    network.runSeconds(1);
    long relayed = c.packets;

    a.channel.send("b", new byte[1]);
    network.runSeconds(1);

    assertThat(b.heard).hasSize(3);
    assertThat(c.packets).isEqualTo(relayed).isPositive();
  }

  @Test
  void aRelayThatLosesItsChannelsIsNotTakenForTheReceiver() {
    var d = network.join("d");
    network.cut((from, to) -> to.equals("b") && (from.equals("a") || from.equals("d")));
    a.send("0");
    network.runSeconds(1);
    c.withoutChannels = true;
    network.cut((from, to) -> to.equals("b") && from.equals("a"));

    a.channel.send("b", "1".getBytes(UTF_8));
    network.runSeconds(1);

    assertThat(b.heard).containsExactly("a:0", "a:1");
    assertThat(a.refusals).isEmpty();
    assertThat(d.heard).containsExactly("a:0");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3, 8, 50})
  void whatWasSentDuringACutArrivesWithinASecondOfItsEnd(int seconds) {
    network.isolate("b");
    a.sendNumbers(0, 200, 10);
    network.runSeconds(seconds);

    network.heal();
    network.runSeconds(1);

    assertThat(b.heard).isEqualTo(numbers("a", 0, 200));
  }

  @Test
  void silentMembersDelayNobody() {
    IntStream.range(0, 50).forEach(i -> network.join("silent-" + i));
    network.cut((from, to) -> to.startsWith("silent"));
    a.send("0");
    network.runSeconds(3);

    a.sendNumbers(1, 10_000, 100);
    network.runSeconds(0.05);

    assertThat(b.heard).isEqualTo(numbers("a", 0, 10_000));
  }

  @Test
  void aFullLaneSlowsTheSenderAndStillAdmitsOthers() {
    b.withoutWorkers = true;
    a.sendNumbers(0, 20_000, 1000);
    network.runSeconds(1);
    c.send("small");

    assertThat(c.channel.flush(ofSeconds(1))).isTrue();
    assertThat(a.channel.flush(ofSeconds(5))).isFalse();
    assertThat(b.payloadReceived).isLessThan(11 << 20);
    assertThat(b.statistics.get(Metric.CHANNEL_BUSY)).isPositive();
    assertThat(b.logged.get(0)).startsWith("INFO Channel c makes its senders wait");

    b.withoutWorkers = false;
    network.runSeconds(1);
    assertThat(b.heard.remove("c:small")).isTrue();
    assertThat(b.heard).isEqualTo(numbers("a", 0, 20_000));
  }

  @Test
  void aSenderWithoutAWorkerTriesAgain() {
    a.withoutWorkers = true;
    a.send("x");
    network.runSeconds(1);
    a.withoutWorkers = false;
    network.runSeconds(1);

    assertThat(b.heard).containsExactly("a:x");
  }

  @Test
  void aReceiverThatIsShortOfMemoryCausesNoStormOfPackets() {
    network.backlogBytes = 65_536;
    var small = network.join("small");
    network.streamsBlocked = (from, to) -> true;
    network.loss = 0.1;
    var message = new byte[45_000];

    for (int i = 0; i < 20; i++) {
      List.of(a, b, c).forEach(sender -> sender.channel.send("small", message));
    }
    network.runUntil(() -> small.heard.size() == 60 || a.packets > 20_000, ofSeconds(50));

    assertThat(a.packets).as("for the 750 that the messages need").isLessThan(7_500);
    assertThat(small.heard).hasSize(60).noneMatch(line -> line.contains("!"));
  }

  @Test
  void largeMessagesOfSeveralSendersTakeTurnsInTheReceiversMemory() {
    network.backlogBytes = 100_000;
    var small = network.join("small");
    network.streamsBlocked = (from, to) -> true;

    a.sendNumbers(0, 3, 70_000);
    b.sendNumbers(0, 3, 70_000);
    network.runSeconds(10);

    assertThat(small.heard).filteredOn(m -> m.startsWith("a")).isEqualTo(numbers("a", 0, 3));
    assertThat(small.heard).filteredOn(m -> m.startsWith("b")).isEqualTo(numbers("b", 0, 3));
  }

  @ParameterizedTest
  @ValueSource(strings = {"c", "other"})
  void aPathThatDropsOnlyLargePacketsHoldsUpNoMessage(String channelOfSmallMessages) {
    b.channels.open("other", (sender, message) -> {});
    var other = a.channels.open("other", a);
    var small = channelOfSmallMessages.equals("c") ? a.channel : other;
    network.largestFrameInAPacket = 1_000;

    a.sendNumbers(0, 1, 1_100);
    for (int i = 0; i < 50; i++) {
      network.runSeconds(0.01);
      small.send("b", new byte[1]);
    }

    assertThat(b.heard).startsWith("a:0");
  }

  @Test
  void aSenderAsksOnlyAFewMembersAtATimeToBeItsRelay() {
    var others = IntStream.range(0, 100).mapToObj(i -> network.join("m" + i).name).toList();
    var asked = new HashSet<String>();
    network.isolate("a");
    network.packetsBlocked = (from, to) -> asked.add(to) || true;

    a.channel.send("b", new byte[1]);
    network.runSeconds(1);

    asked.retainAll(others);
    assertThat(asked).hasSizeBetween(4, 12);
  }

  @Test
  void aNodeThatTakesAnotherNameDoesNotBecomeItsOwnPeer() {
    a.channel.send("b", new byte[1]);
    network.members.put("a2", a);
    a.learn("a2", ALIVE); // The member table has the name before the configuration.
    network.runSeconds(1);
    a.localName = "a2";

    a.send("to the others");
    a.channel.to(node -> node.name().equals("a2")).send("to itself".getBytes(UTF_8));
    network.runSeconds(1);

    assertThat(a.heard).containsExactly("a2:to itself");
  }
}
