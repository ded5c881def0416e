package io.memberlist.internal.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.memberlist.Node;
import io.memberlist.internal.core.Output.StreamResult;
import io.memberlist.internal.wire.Alive;
import io.memberlist.internal.wire.Dead;
import io.memberlist.internal.wire.Ping;
import io.memberlist.internal.wire.Suspect;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RejoinTest {

  private static final Duration HOUR = Duration.ofHours(1);

  /** From then on gossip does not tell a dead member any more. */
  private static final Duration SILENCE = Duration.ofSeconds(31);

  private final ProtocolFixture node = rejoining(1);

  private static ProtocolFixture rejoining(int number) {
    return ProtocolFixture.random(
        number,
        c ->
            c.rejoin(c.build().rejoin().withEnabled(true))
                .probeInterval(Duration.ZERO)
                .gossipInterval(Duration.ZERO)
                .pushPullInterval(Duration.ZERO));
  }

  private RecordingOutput.Rejoin lastRound() {
    return node.output.rejoins.get(node.output.rejoins.size() - 1);
  }

  /** A round ends, whatever it found. */
  private void roundEnds() {
    node.protocol.onStreamEnded(lastRound().streamId(), StreamResult.FAILURE, node.now);
  }

  private void dies(String name) {
    node.knowing(name);
    isDead(name);
  }

  /** Lets time pass; rounds end at once. */
  private void passWithRounds(Duration time) {
    long end = node.now + time.toNanos();
    while (node.now < end) {
      int seen = node.output.rejoins.size();
      node.pass(Duration.ofSeconds(10));
      if (node.output.rejoins.size() > seen) {
        roundEnds();
      }
    }
  }

  /** Until the next round begins. */
  private Duration untilRound() {
    int seen = node.output.rejoins.size();
    return until(() -> node.output.rejoins.size() > seen);
  }

  /** Until the lost are pinged because somebody came back. */
  private void untilCalled() {
    int seen = called().size();
    until(() -> called().size() > seen);
  }

  private Duration until(BooleanSupplier reached) {
    long start = node.now;
    while (!reached.getAsBoolean()) {
      assertThat(node.now - start).as("waited").isLessThan(HOUR.toNanos());
      node.now = Math.max(node.now, node.protocol.nextDeadline());
      node.protocol.onTime(node.now);
    }
    return Duration.ofNanos(node.now - start);
  }

  @Test
  void roundsRestUntilThereIsASeedOrALostMember() {
    node.hooks.seeds = false;
    node.pass(Duration.ofMinutes(1));
    assertThat(node.protocol.nextDeadline()).isEqualTo(Long.MAX_VALUE);

    dies("m2");
    node.pass(Duration.ofSeconds(30));

    assertThat(node.output.rejoins).hasSize(1);
  }

  @Test
  void roundsComeEveryIntervalVariedByTenPerCent() {
    var pauses = new ArrayList<Duration>();
    untilRound();
    roundEnds();

    for (int round = 0; round < 200; round++) {
      pauses.add(untilRound());
      roundEnds();
    }

    assertThat(pauses)
        .allMatch(pause -> pause.compareTo(Duration.ofSeconds(27)) >= 0)
        .allMatch(pause -> pause.compareTo(Duration.ofSeconds(33)) <= 0)
        .anyMatch(pause -> pause.compareTo(Duration.ofSeconds(28)) < 0)
        .anyMatch(pause -> pause.compareTo(Duration.ofSeconds(32)) > 0);
  }

  /** Else a partition of a cluster that was started at once would heal late. */
  @Test
  void nodesThatStartTogetherHaveTheirRoundsAtDifferentTimes() {
    var first =
        IntStream.range(0, 200)
            .mapToObj(RejoinTest::rejoining)
            .mapToLong(
                each -> Duration.ofNanos(each.protocol.nextDeadline() - each.now).toSeconds())
            .summaryStatistics();

    assertThat(first.getMin()).isBetween(15L, 17L);
    assertThat(first.getMax()).isBetween(42L, 44L);
  }

  @Test
  void theIntervalCountsFromTheBeginningOfARoundHoweverLongItTakes() {
    untilRound();
    node.pass(Duration.ofSeconds(20));
    roundEnds();

    assertThat(untilRound()).isBetween(Duration.ofSeconds(7), Duration.ofSeconds(13));
  }

  @Test
  void roundsDoNotOverlap() {
    untilRound();
    node.pass(HOUR);
    assertThat(node.output.rejoins).hasSize(1);

    roundEnds();

    assertThat(untilRound()).isZero();
  }

  @Test
  void aNodeThatDiedIsTriedAgainAlsoWhenItsRecordIsPruned() {
    dies("b");
    passWithRounds(Duration.ofSeconds(50));
    assertThat(node.protocol.view().node("b")).isEmpty();

    untilRound();

    assertThat(lastRound())
        .matches(round -> ProtocolFixture.addressOf("b").equals(round.lost()))
        .matches(round -> round.lostName().equals("b"));
  }

  @Test
  void aNodeThatLeftIsNotLost() {
    node.knowing("b").hears(new Dead(1, "b", "b"));

    untilRound();

    assertThat(node.output.rejoins.get(0).lost()).isNull();
  }

  @Test
  void aNodeThatCameBackIsNotLost() {
    dies("b");
    node.hears(MembershipFixture.alive("b", 2));

    untilRound();

    assertThat(node.output.rejoins.get(0).lost()).isNull();
  }

  @Test
  void aLostMemberIsForgottenAtLast() {
    dies("b");
    passWithRounds(Duration.ofHours(73));

    untilRound();

    assertThat(lastRound().lost()).isNull();
  }

  private List<String> missing() {
    return node.protocol.view().missing().stream().map(Node::name).toList();
  }

  @Test
  void aNodeThatFailedIsMissingUntilItIsBackOrDismissedOrGivenUp() {
    dies("b");
    dies("c");
    dies("d");
    node.knowing("e").hears(new Dead(1, "e", "e"));
    assertThat(missing()).as("e has said goodbye").containsExactly("b", "c", "d");

    passWithRounds(HOUR);
    assertThat(node.protocol.view().node("b")).as("record").isEmpty();
    assertThat(missing()).containsExactly("b", "c", "d");

    node.hears(MembershipFixture.alive("b", 2));
    assertThat(missing()).containsExactly("c", "d");
    node.protocol.forget("c", node.now);
    assertThat(missing()).containsExactly("d");
    passWithRounds(Duration.ofHours(73));
    assertThat(missing()).isEmpty();
  }

  @Test
  void aNodeThatIsForgottenIsNotTriedAgain() {
    dies("b");

    assertThat(node.protocol.forget("b", node.now)).isEqualTo(Protocol.ForgetResult.DONE);
    untilRound();

    assertThat(node.output.rejoins.get(0).lost()).isNull();
  }

  @Test
  void aLostMemberCanBeForgottenWhenItsRecordIsPruned() {
    dies("b");
    passWithRounds(Duration.ofSeconds(50));
    assertThat(node.protocol.view().node("b")).isEmpty();

    assertThat(node.protocol.forget("b", node.now)).isEqualTo(Protocol.ForgetResult.DONE);
    assertThat(node.protocol.forget("b", node.now)).isEqualTo(Protocol.ForgetResult.UNKNOWN);
  }

  @Test
  void inALargeClusterALostMemberIsTriedNowAndThen() {
    node.knowing("c", "d", "e", "f", "g", "h", "i", "j", "k");
    dies("b");
    List<Boolean> tried = new ArrayList<>();

    for (int round = 0; round < 400; round++) {
      untilRound();
      for (String name : List.of("c", "d", "e", "f", "g", "h", "i", "j", "k")) {
        node.hears(MembershipFixture.alive(name, round + 2));
      }
      tried.add(node.output.rejoins.get(round).lost() != null);
      roundEnds();
    }

    assertThat(tried.stream().filter(lost -> lost).count()).isBetween(10L, 120L);
  }

  /** A partition has ended, and this node has perhaps missed that others are back as well. */
  @Test
  void whenSomebodyIsBackTheOtherLostArePingedAndOneThatAnswersIsAsked() {
    List.of("b", "c", "d").forEach(this::dies);
    passWithRounds(HOUR);
    assertThat(called()).as("nobody is back").isEmpty();

    areBack(List.of("b"));
    untilCalled();
    assertThat(called()).extracting(Ping::node).containsExactlyInAnyOrder("c", "d");
    assertThat(node.output.pushPulls).isEmpty();

    called().forEach(node::acks);
    assertThat(node.output.pushPulls)
        .singleElement()
        .matches(exchange -> exchange.peerName().equals(called().get(0).node()));
  }

  @Test
  void aNodeThatHasTheAddressOfALostMemberNowIsNotTakenForIt() {
    List.of("b", "c").forEach(this::dies);
    node.hears(MembershipFixture.alive("new", 1, ProtocolFixture.addressOf("c"), null));
    areBack(List.of("b"));

    passWithRounds(HOUR);

    assertThat(called()).isEmpty();
    assertThat(node.output.rejoins).allMatch(round -> round.lost() == null);
  }

  @Test
  void theLostArePingedTwiceOnly() {
    List.of("b", "c").forEach(this::dies);
    areBack(List.of("b"));

    passWithRounds(HOUR);

    assertThat(called()).hasSize(2);
  }

  /** It has the accusation by gossip, and answers it. */
  @Test
  void aNodeThatWasLostALittleWhileAgoIsNotAskedForItsAck() {
    List.of("b", "c").forEach(this::dies);
    areBack(List.of("b"));
    untilCalled();

    called().forEach(node::acks);

    assertThat(called()).hasSize(1);
    assertThat(node.output.pushPulls).isEmpty();
  }

  @Test
  void noMoreThan128ArePingedAtATime() {
    var names = names(400);
    node.knowing(names.toArray(String[]::new));
    names.subList(0, 150).forEach(this::isDead);
    areBack(names.subList(0, 1));

    untilCalled();

    assertThat(called()).hasSize(128).doesNotHaveDuplicates();
  }

  /** Of a thousand members two are left, who have to find all others again. */
  @Test
  void aSmallSideRemembersAllOthers() {
    var names = names(1000);
    node.knowing(names.toArray(String[]::new));

    names.subList(1, 1000).forEach(this::isDead);
    passWithRounds(HOUR);

    assertThat(names.subList(1, 1000))
        .allMatch(name -> node.protocol.forget(name, node.now) == Protocol.ForgetResult.DONE);
  }

  private static List<String> names(int count) {
    return IntStream.range(0, count).mapToObj(i -> "n" + i).toList();
  }

  private void isDead(String name) {
    node.hears(new Dead(1, name, "accuser"));
  }

  /** Pings to members that are taken for dead; probes go to others. */
  private List<Ping> called() {
    return node.sent(Ping.class).stream().filter(ping -> !alive(ping.node())).toList();
  }

  private boolean alive(String name) {
    return node.protocol.view().node(name).filter(it -> !it.state().deadOrLeft()).isPresent();
  }

  private void areBack(List<String> names) {
    names.forEach(name -> node.hears(MembershipFixture.alive(name, 2)));
  }

  private void pings(String name) {
    node.hears(new Ping(1, "me", ProtocolFixture.addressOf(name), name));
  }

  @Test
  void aLostMemberThatPingsIsAskedAtOnceAndOnceOnly() {
    dies("b");
    pings("b");
    assertThat(node.output.pushPulls).as("gossip tells it").isEmpty();
    node.pass(SILENCE);

    pings("b");
    pings("b");

    assertThat(node.output.pushPulls)
        .extracting(RecordingOutput.PushPull::peer, RecordingOutput.PushPull::peerName)
        .containsExactly(tuple(ProtocolFixture.addressOf("b"), "b"));
  }

  @Test
  void theOldAddressIsNotAskedIfTheNameIsHeardFromElsewhereOrMeansAnotherNode() {
    dies("b");
    node.pass(SILENCE);

    node.hears(new Ping(1, "me", ProtocolFixture.addressOf("c"), "b"));
    node.hears(new Ping(2, "other", ProtocolFixture.addressOf("b"), "b"));

    assertThat(node.output.pushPulls).isEmpty();
  }

  @Test
  void aNodeThatKnowsNobodyJoinsItsAccuserOneAtATime() {
    node.hearsFrom("b", new Suspect(1, "somebody", "b"));
    assertThat(node.output.rejoins).isEmpty();

    node.hearsFrom("b", new Suspect(1, "me", "b"));
    node.hearsFrom("c", new Dead(2, "me", "c"));

    assertThat(node.output.rejoins)
        .extracting(RecordingOutput.Rejoin::lost)
        .containsExactly(ProtocolFixture.addressOf("b"));
  }

  @Test
  void aMemberOfAClusterDoesNotJoinItsAccuser() {
    node.knowing("c").hearsFrom("b", new Suspect(1, "me", "b"));

    assertThat(node.output.rejoins).isEmpty();
  }

  @Test
  void aDeadMemberHearsOfOthersOnlyAfterItHasAnsweredToItsName() {
    var gossiping =
        ProtocolFixture.random(
            c -> c.rejoin(rejoin -> rejoin.withEnabled(true)).probeInterval(Duration.ZERO));
    gossiping.knowing("b").hears(new Dead(1, "b", "accuser")).passMillis(200);
    assertThat(gossiping.sent(Dead.class)).isNotEmpty();
    assertThat(gossiping.sent(Alive.class)).isEmpty();
    assertThat(gossiping.sent(Ping.class)).extracting(Ping::node).containsExactly("b");

    gossiping.acks(gossiping.sent(Ping.class).get(0));

    assertThat(gossiping.sent(Alive.class)).extracting(Alive::node).containsExactly("me");
  }

  @Test
  void itIsAskedAgainWhenItIsLostAnew() {
    dies("b");
    node.pass(SILENCE);
    pings("b");
    areBack(List.of("b"));
    node.hears(new Dead(2, "b", "accuser"));
    node.pass(SILENCE);

    pings("b");

    assertThat(node.output.pushPulls).hasSize(2);
  }

  @Test
  void aNodeThatHasLeftAsksNobodyThatPings() {
    dies("b");
    node.protocol.leave(() -> {}, node.now);
    node.pass(SILENCE);

    pings("b");

    assertThat(node.output.pushPulls).isEmpty();
  }

  @Test
  void aNodeThatHasLeftDoesNotPingTheLost() {
    List.of("b", "c").forEach(this::dies);
    areBack(List.of("b"));
    node.protocol.leave(() -> {}, node.now);

    node.pass(HOUR);

    assertThat(called()).isEmpty();
  }

  @Test
  void aNodeThatIsNotLostIsNotAskedForAPing() {
    node.knowing("b", "c").hears(new Dead(1, "c", "c"));
    node.pass(SILENCE);

    pings("b");
    pings("c");
    pings("stranger");

    assertThat(node.output.pushPulls).isEmpty();
  }

  @Test
  void aNodeThatHasLeftSearchesForNobodyUntilItJoinsAnew() {
    node.protocol.leave(() -> {}, node.now);
    node.pass(HOUR);
    assertThat(node.output.rejoins).isEmpty();

    node.protocol.reannounce(null, node.now);

    assertThat(untilRound()).isLessThanOrEqualTo(Duration.ofSeconds(33));
  }
}
