package io.memberlist.simulator.behaviour;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Config;
import io.memberlist.Memberlist;
import io.memberlist.Problem;
import io.memberlist.internal.node.DefaultMemberlist;
import io.memberlist.simulator.SimCluster;
import io.memberlist.simulator.network.Firewall;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A newcomer that the members cannot reach, or take for another, is listed or says so. */
class UnlistedNodeTest {

  private final SimCluster cluster = SimCluster.of(1).nodes(3).improved().off();
  private final List<Memberlist> members = new ArrayList<>();

  private Memberlist create(int number, UnaryOperator<Config.Builder> change) {
    var node = cluster.node(number);
    var member = node.memberlist(change.apply(node.config().toBuilder()).build());
    members.add(member);
    return member;
  }

  private void startAndJoin(Memberlist member) {
    member.start();
    member.join(List.of(cluster.node(0).address().toString()));
  }

  private void start(int count) {
    for (int i = 0; i < count; i++) {
      startAndJoin(create(i, config -> config));
    }
    cluster.run(ofSeconds(10));
  }

  private static List<Problem.Code> problems(Memberlist member) {
    return member.problems().stream().map(Problem::code).toList();
  }

  private Memberlist joinsWhileTheHolderIsSlow(UnaryOperator<Config.Builder> name, boolean fails) {
    start(2);
    var newcomer = create(2, name);
    if (fails) {
      ((DefaultMemberlist) newcomer).failIfDefaultNameIsTaken();
    }
    cluster.node(1).pause(ofSeconds(2));
    startAndJoin(newcomer);
    assertThat(newcomer.config().name()).isEqualTo(cluster.node(1).name());
    return newcomer;
  }

  @Test
  void aDuplicateDefaultNameEndsTheNodeAndItsNextJoinRenamesIt() {
    var name = cluster.node(1).name();
    var newcomer = joinsWhileTheHolderIsSlow(config -> config.nameUnlessTaken(name), true);

    cluster.runUntil(() -> newcomer.status() == Memberlist.Status.STOPPED, ofSeconds(20));
    startAndJoin(newcomer);
    cluster.run(ofSeconds(10));

    assertThat(newcomer.config().name()).startsWith(name + "-");
    assertThat(members).allMatch(member -> member.numMembers() == 3);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aDuplicateNameThatNoRestartWouldChangeIsAProblem(boolean explicit) {
    var name = cluster.node(1).name();
    var newcomer =
        joinsWhileTheHolderIsSlow(
            config -> explicit ? config.name(name) : config.nameUnlessTaken(name), explicit);

    cluster.run(ofSeconds(130));

    assertThat(problems(newcomer)).containsExactly(Problem.Code.UNREACHABLE);
    assertThat(members.subList(0, 2)).allMatch(member -> member.problems().isEmpty());
  }

  @Test
  void aNodeThatReturnsUnderItsDefaultNameAtAnotherAddressGoesOn() {
    start(2);
    var name = cluster.node(1).name();
    var successor = create(2, config -> config.nameUnlessTaken(name));
    ((DefaultMemberlist) successor).failIfDefaultNameIsTaken();

    cluster.node(1).powerOff();
    startAndJoin(successor);
    cluster.run(ofMinutes(3));

    assertThat(members.get(0).node(name).orElseThrow().address())
        .isEqualTo(successor.localNode().address());
    assertThat(successor.problems()).isEmpty();
  }

  @Test
  void aNodeThatNobodyReachesHasAProblemUntilItIsProbed() {
    start(2);
    var newcomer = create(2, config -> config);
    cluster.network().firewall(0, 2, Firewall.DROP);
    cluster.network().firewall(1, 2, Firewall.DROP);
    startAndJoin(newcomer);

    cluster.run(ofSeconds(50));
    assertThat(newcomer.problems()).isEmpty();
    cluster.run(ofSeconds(20));
    assertThat(problems(newcomer)).containsExactly(Problem.Code.UNREACHABLE);
    assertThat(members.subList(0, 2)).allMatch(member -> member.problems().isEmpty());

    cluster.network().removeFirewalls();
    cluster.runUntil(() -> newcomer.problems().isEmpty(), ofMinutes(1));
  }

  @Test
  void membersThatReachEachOtherOnlyByStreamsHaveNoProblem() {
    start(3);
    for (int from = 0; from < 3; from++) {
      for (int to = 0; to < 3; to++) {
        cluster.network().firewall(from, to, Firewall.DROP_UDP);
      }
    }

    cluster.run(ofMinutes(5));

    assertThat(members).allMatch(member -> member.numMembers() == 3 && member.problems().isEmpty());
  }

  @Test
  void aNodeThatIsAloneOrHasLeftHasNoProblem() {
    start(2);

    members.get(1).leave(ofSeconds(5));
    cluster.run(ofMinutes(5));

    assertThat(members).allMatch(member -> member.problems().isEmpty());
  }
}
