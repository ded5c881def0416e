package io.memberlist.internal.channel;

import static io.memberlist.NodeState.ALIVE;
import static io.memberlist.NodeState.LEFT;
import static io.memberlist.NodeState.SUSPECT;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Tags;
import io.memberlist.internal.table.NodeInfo;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A member is restarted under its name while this node is away or suspects it. */
class RestartCheckTest {

  private final Network network = new Network(1);
  private final Member a = network.join("a");
  private final Member b = network.join("b");

  @BeforeEach
  void expectAnySender() {
    b.anyMemberMaySend = true;
    network.runSeconds(60);
  }

  private void resume() {
    network.heal();
    b.session.outOfTouch();
    network.runSeconds(1);
  }

  private Member restartUnheard() {
    network.isolate("b");
    a.send("lost");
    a.kill();
    var successor = network.start("a");
    network.runSeconds(10);
    return successor;
  }

  @Test
  void aSenderThatWasNeverHeardIsAGap() {
    restartUnheard();

    resume();

    assertThat(b.heard).containsExactly("a!SENDER_FAILED");
  }

  @Test
  void soIsOneWhoseLinkWasResting() {
    b.anyMemberMaySend = false;
    a.send("x");
    network.runSeconds(5);
    restartUnheard();

    resume();

    assertThat(b.heard).containsExactly("a:x", "a!SENDER_FAILED");
  }

  @Test
  void aSuccessorThatIsHeardFirstHidesNothing() {
    var successor = restartUnheard();
    network.heal();
    successor.learn("b", ALIVE);
    successor.send("new");
    b.send("x");
    network.runSeconds(0.01);

    resume();

    assertThat(b.heard).containsExactly("a:new", "a!SENDER_FAILED");
  }

  @Test
  void neitherAMemberThatKeptRunningNorANewcomerIsAGap() {
    network.join("c");

    resume();

    assertThat(b.heard).isEmpty();
  }

  @Test
  void aGracefulRestartThatThisNodeHasSeenIsNoGap() {
    b.learn("a", LEFT);
    a.stop();
    network.runSeconds(20);
    network.join("a");

    resume();

    assertThat(b.heard).isEmpty();
  }

  @Test
  void aGracefulRestartIsNoGapIfTheSuccessorAnswersBeforeTheLeaveIsHeard() {
    resume();
    network.runSeconds(30);

    a.stop();
    network.start("a");
    b.send("x");
    network.runSeconds(60);
    resume();

    assertThat(b.heard).isEmpty();
  }

  @Test
  void aChannelThatIsOpenedLaterCoversTheMembersOfThatTime() {
    b.channel.close();
    var c = network.join("c");
    network.runSeconds(1);
    b.channels.open("later", b);
    network.runSeconds(1);
    c.kill();
    network.start("c");

    resume();

    assertThat(b.heard).containsExactly("c!SENDER_FAILED");
  }

  @Test
  void aMemberThatReturnsWhileAChannelIsBeingOpenedIsCoveredToo() {
    b.channel.close();
    b.learn("a", LEFT);
    b.afterListing = () -> b.learn("a", ALIVE);
    b.channels.open("later", b);
    network.runSeconds(1);
    a.kill();
    network.start("a");

    resume();

    assertThat(b.heard).containsExactly("a!SENDER_FAILED");
  }

  @Test
  void oneThatLeavesMeanwhileIsNoGapAfterItsReturn() {
    b.channel.close();
    b.afterListing = () -> b.learn("a", LEFT);
    b.channels.open("later", b);
    a.stop();
    network.runSeconds(20);
    network.join("a");

    resume();

    assertThat(b.heard).isEmpty();
  }

  @Test
  void aRestartIsReportedOnce() {
    restartUnheard();

    resume();
    resume();

    assertThat(b.heard).containsExactly("a!SENDER_FAILED");
  }

  private void suspectInVain() {
    b.learn("a", SUSPECT);
    b.learn("a", ALIVE);
    network.runSeconds(5);
  }

  private void restartUnderSuspicion() {
    b.learn("a", SUSPECT);
    restartUnheard();
    network.heal();
    b.learn("a", ALIVE);
    network.runSeconds(3);
  }

  @Test
  void aSuspectThatReturnsAsANewProcessIsAGapOnce() {
    restartUnderSuspicion();
    assertThat(b.heard).containsExactly("a!SENDER_FAILED");

    suspectInVain();
    assertThat(b.heard).containsExactly("a!SENDER_FAILED");
  }

  /** A cache cares for a restart only once it knows that its own node was away. */
  @Test
  void anAbsenceThatIsFoundOutLaterStillReportsIt() {
    restartUnderSuspicion();
    b.heard.clear();

    resume();

    assertThat(b.heard).containsExactly("a!SENDER_FAILED");
  }

  @Test
  void itIsOneGapIfItsLinkHasEndedInOne() {
    a.send("x");
    network.runSeconds(5);
    b.learn("a", SUSPECT);
    a.kill();
    var successor = network.start("a");
    successor.learn("b", ALIVE);

    successor.send("new");
    network.runSeconds(1);
    b.learn("a", ALIVE);
    network.runSeconds(5);

    assertThat(b.heard).containsExactly("a:x", "a!SENDER_FAILED", "a:new");
  }

  @Test
  void aRefutedSuspicionIsNoGapAndMakesNoneOfALaterRestart() {
    suspectInVain();

    a.stop();
    network.start("a");
    b.send("x");
    network.runSeconds(60);

    assertThat(b.heard).isEmpty();
  }

  @Test
  void aMemberWhoseTagShowsItsRestartsIsNotAsked() {
    b.learn("a", LEFT);
    b.learn("a", ALIVE, life("1"));
    network.runSeconds(15);
    b.heard.clear();

    resume();
    b.learn("a", SUSPECT, life("1"));
    b.learn("a", ALIVE, life("1"));
    network.runSeconds(5);

    assertThat(b.packets).isZero();
    assertThat(b.polled).as("the table that would show a new tag").containsExactly("a");
  }

  @Test
  void aTableIsFetchedAfterAnAbsenceUntilAMemberAnswers() {
    b.learn("a", LEFT);
    b.learn("a", ALIVE, life("1"));
    b.onPoll =
        member ->
            b.polled.size() < 3
                ? new CompletableFuture<>()
                : CompletableFuture.completedFuture(null);

    resume();
    network.runSeconds(10);

    assertThat(b.polled).hasSize(3);
  }

  @Test
  void aSuccessorIsAskedIfItsPredecessorLackedThatTag() {
    restartUnheard();
    b.learn("a", ALIVE, life("2"));

    resume();

    assertThat(b.heard).containsExactly("a!SENDER_FAILED");
  }

  private static byte[] life(String value) {
    return Tags.encode(Map.of(NodeInfo.LIFE_TAG, value));
  }

  @Test
  void nobodyIsAskedIfNobodyMaySend() {
    b.anyMemberMaySend = false;

    resume();
    suspectInVain();

    assertThat(b.packets).isZero();
  }
}
