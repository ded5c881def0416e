package io.memberlist.internal.channel;

import static io.memberlist.NodeState.ALIVE;
import static io.memberlist.NodeState.DEAD;
import static io.memberlist.NodeState.LEFT;
import static io.memberlist.NodeState.SUSPECT;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.channel.ChannelHandler;
import io.memberlist.metrics.Metric;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The failure of a member is a gap, even if nobody has heard it send. */
class FailureTest {

  private final Network network = new Network(1);
  private final Member a = network.join("a");
  private final Member b = network.join("b");

  @BeforeEach
  void expectAnySender() {
    b.anyMemberMaySend = true;
  }

  private void declareDead(String name) {
    b.learn(name, SUSPECT);
    network.runSeconds(4);
    b.learn(name, DEAD);
    network.runSeconds(30);
  }

  @Test
  void aSenderThatIsCutOffFromItsFirstMessageToItsCrashIsReported() {
    network.isolate("a");
    a.send("lost");
    network.runSeconds(1);
    a.kill();

    declareDead("a");

    assertThat(b.heard).containsExactly("a!SENDER_FAILED");
    assertThat(b.statistics.get(Metric.CHANNEL_GAPS_SENDER_FAILED)).isEqualTo(1);
    assertThat(b.logged).singleElement().asString().contains("may have missed messages from a");
    assertThat(b.packets).isZero();
  }

  @Test
  void aHandlerIsAskedByDefaultAndMayDecline() {
    b.anyMemberMaySend = false;
    b.channels.open("plain", (sender, message) -> {});
    b.channels.open("timers", ChannelHandler.NONE);

    declareDead("a");

    assertThat(b.heard).isEmpty();
    assertThat(b.logged).singleElement().asString().startsWith("INFO Channel plain may have");
  }

  @Test
  void aSenderThatWasHeardIsReportedOnce() {
    a.send("x");
    network.runSeconds(3);
    a.kill();

    declareDead("a");

    assertThat(b.heard).containsExactly("a:x", "a!SENDER_FAILED");
  }

  @Test
  void aSenderThatHasClosedItsLinkIsNoGapThoughItsLeaveIsMissed() {
    a.send("x");
    a.stop();

    declareDead("a");

    assertThat(b.heard).containsExactly("a:x");
  }

  @Test
  void theEndOfOneProcessSaysNothingAboutItsSuccessor() {
    a.send("x");
    a.stop();
    b.learn("a", LEFT);
    var successor = network.join("a");
    network.isolate("a");
    successor.send("lost");
    successor.kill();

    declareDead("a");

    assertThat(b.heard).containsExactly("a:x", "a!SENDER_FAILED");
  }

  @Test
  void aSuccessorsFailureIsAGapEvenIfTheListNeverShowsTheRestart() {
    a.send("x");
    a.stop();
    network.start("a");
    network.runSeconds(60);

    declareDead("a");

    assertThat(b.heard).containsExactly("a:x", "a!SENDER_FAILED");
  }

  @Test
  void aSenderThatReturnsAndFailsAgainUnheardIsReportedAgain() {
    a.send("x");
    network.runSeconds(3);
    declareDead("a");
    network.isolate("a");
    b.learn("a", ALIVE);
    a.send("lost");

    declareDead("a");

    assertThat(b.heard).containsExactly("a:x", "a!SENDER_FAILED", "a!SENDER_FAILED");
  }

  @Test
  void aSenderThatWasRefusedBeforeTheChannelWasOpenedIsReported() {
    b.channel.close();
    a.send("early");
    network.runSeconds(3);
    b.channels.open("c", b);
    network.isolate("a");
    a.send("lost");
    a.kill();

    declareDead("a");

    assertThat(b.heard).containsExactly("a!NOT_OPEN", "a!SENDER_FAILED");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aLatePacketThatPutsALinkToRestDoesNotHideTheEndOfItsSender(boolean restarted) {
    a.send("1");
    network.runSeconds(1.9);
    network.latency = ofSeconds(5).toNanos();
    network.runSeconds(0.2); // The packet that says "resting" is on its way.
    network.latency = Network.LATENCY;
    network.isolate("a");
    a.send("lost");
    a.kill();
    network.heal();
    if (restarted) {
      network.join("a");
    } else {
      b.learn("a", DEAD);
    }
    network.runSeconds(1);
    assertThat(b.heard).containsExactly("a:1", "a!SENDER_FAILED");

    network.runSeconds(30);

    assertThat(b.heard).containsExactly("a:1", "a!SENDER_FAILED", "a!SENDER_FAILED");
  }

  @Test
  void aSenderThatIsNotListedMayRestForAMinute() {
    var newcomer = network.start("n");
    newcomer.learn("b", ALIVE);
    newcomer.send("x");

    network.runSeconds(60);
    assertThat(b.heard).containsExactly("n:x");

    network.runSeconds(5);
    assertThat(b.heard).containsExactly("n:x", "n!SENDER_FAILED");
  }

  @ParameterizedTest
  @CsvSource({"-10100,false", "-9900,true", "900,true", "1100,false"})
  void aLeaveIsAGapIfThisNodeWasOutOfTouchAtAboutThatTime(int millis, boolean gap) {
    network.after(ofSeconds(20).toNanos(), () -> b.learn("a", LEFT));
    network.after(ofSeconds(20).plusMillis(millis).toNanos(), b.session::outOfTouch);

    network.runSeconds(60);

    assertThat(b.heard).isEqualTo(gap ? List.of("a!SENDER_FAILED") : List.of());
  }

  @Test
  void aLeaveIsNoGapAfterAnAbsenceIfTheSenderClosesItsLink() {
    a.send("x");
    network.runSeconds(3);
    b.session.outOfTouch();

    b.learn("a", LEFT);
    a.stop();
    network.runSeconds(30);

    assertThat(b.heard).containsExactly("a:x");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void norIfItsFirstLinkComesAfterItsLeaveUnlessItIsThenKilled(boolean killed) {
    b.session.outOfTouch();
    network.runSeconds(3);

    b.learn("a", LEFT);
    a.learn("a", LEFT);
    network.runSeconds(0.5);
    if (killed) {
      a.kill();
    } else {
      a.stop();
    }
    network.runSeconds(120);

    assertThat(b.heard).isEqualTo(killed ? List.of("a!SENDER_FAILED") : List.of());
  }

  @Test
  void theLinkOfASuccessorDoesNotVouchForAMemberThatLeftDuringAnAbsence() {
    b.session.outOfTouch();
    b.learn("a", LEFT);

    network.join("a").send("x");
    network.runSeconds(30);

    assertThat(b.heard).containsExactly("a:x", "a!SENDER_FAILED");
  }

  @Test
  void aLeaveAndTheFailureOfAMemberWithoutChannelsAreNoGap() {
    var go = network.join("go");
    go.withoutChannels = true;
    b.send("x");
    network.runSeconds(3);
    go.kill();

    b.learn("a", LEFT);
    declareDead("go");

    assertThat(b.heard).isEmpty();
  }
}
