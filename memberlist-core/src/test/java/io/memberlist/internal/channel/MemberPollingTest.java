package io.memberlist.internal.channel;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.NodeState;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** How a node that has left, and so gets no gossip, learns of new members. */
class MemberPollingTest {

  private static final long TEN_SECONDS = 10_000_000_000L;

  private final Network network = new Network(1);
  private final Member a = network.join("a");

  private void leaveAClusterOfThree() {
    network.join("b");
    network.join("c");
    a.learn("a", NodeState.LEFT);
  }

  private int pollsIn(int seconds) {
    a.polled.clear();
    network.runSeconds(seconds);
    return a.polled.size();
  }

  private void sendAndPollBeforeShutdown() {
    a.send("last");
    network.runSeconds(61);
    a.polled.clear();
    a.session.memberPolling.pollBeforeShutdown(TEN_SECONDS);
  }

  @Test
  void pollingRestsAfterAMinuteAndResumesWithTheNextBroadcast() {
    leaveAClusterOfThree();
    assertThat(pollsIn(10)).isEqualTo(20);
    assertThat(a.polled).containsOnly("b", "c");
    network.runSeconds(51);
    assertThat(pollsIn(60)).isZero();

    a.send("late");

    assertThat(pollsIn(1)).isPositive();
  }

  @Test
  void aNodeThatWillShutDownSoonDoesNotRest() {
    a.session.memberPolling.neverRest();
    assertThat(pollsIn(10)).isZero();

    leaveAClusterOfThree();
    network.runSeconds(120);

    assertThat(pollsIn(10)).isEqualTo(20);
  }

  @Test
  void aRestingNodeResumesWhenItsShutdownIsAnnounced() {
    leaveAClusterOfThree();
    network.runSeconds(120);

    a.session.memberPolling.neverRest();

    assertThat(pollsIn(10)).isEqualTo(20);
  }

  @Test
  void pollingEndsWhenTheNodeJoinsAgain() {
    leaveAClusterOfThree();
    network.runSeconds(5);

    a.learn("a", NodeState.ALIVE);

    assertThat(pollsIn(10)).isZero();
  }

  @Test
  void theLastMemberShutsDownWithoutWaiting() {
    a.learn("a", NodeState.LEFT);
    a.send("last");

    a.session.memberPolling.pollBeforeShutdown(TEN_SECONDS);

    assertThat(a.polled).isEmpty();
    assertThat(network.now).isZero();
  }

  @Test
  void aShutdownGivesUpAfterFourFailedPolls() {
    leaveAClusterOfThree();
    a.onPoll = member -> CompletableFuture.failedFuture(new IOException("refused"));

    sendAndPollBeforeShutdown();

    assertThat(a.polled).hasSize(4).contains("b", "c");
  }

  @Test
  void aShutdownAsksAnotherMemberIfTheFirstTurnsOutToHaveLeft() {
    leaveAClusterOfThree();
    a.send("last");
    network.runSeconds(61);
    a.polled.clear();
    a.onPoll =
        member -> {
          if (a.polled.size() == 1) {
            a.learn(member, NodeState.LEFT);
          }
          return CompletableFuture.completedFuture(null);
        };

    a.session.memberPolling.pollBeforeShutdown(TEN_SECONDS);

    assertThat(a.polled).containsExactlyInAnyOrder("b", "c");
  }

  @Test
  void silentMembersDoNotHoldAShutdownBeyondItsTime() {
    leaveAClusterOfThree();
    a.onPoll = member -> new CompletableFuture<>();
    a.send("last");

    a.session.memberPolling.pollBeforeShutdown(700_000_000);

    assertThat(network.now).isEqualTo(700_000_000);
  }

  @Test
  void theLastMemberToLeaveIsPolledUntilItFailsToAnswer() {
    leaveAClusterOfThree();
    a.learn("b", NodeState.LEFT);
    a.learn("c", NodeState.LEFT);
    assertThat(pollsIn(10)).isBetween(20, 21);
    assertThat(a.polled).containsOnly("c");

    a.onPoll = member -> CompletableFuture.failedFuture(new IOException("refused"));

    assertThat(pollsIn(10)).as("its address may be reused").isOne();
    a.send("late");
    assertThat(pollsIn(10)).isZero();
  }

  @Test
  void aMemberThatHasLeftIsNotPolledWhileAnotherIsAlive() {
    leaveAClusterOfThree();
    a.learn("b", NodeState.LEFT);

    assertThat(pollsIn(10)).isEqualTo(20);
    assertThat(a.polled).containsOnly("c");
  }
}
