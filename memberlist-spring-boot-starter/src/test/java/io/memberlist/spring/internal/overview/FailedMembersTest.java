package io.memberlist.spring.internal.overview;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Config;
import io.memberlist.Delegate;
import io.memberlist.NodeState;
import io.memberlist.Tags;
import io.memberlist.spring.internal.instances.ServiceTags;
import io.memberlist.test.VirtualCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.support.GenericApplicationContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** What node-1 says of members that fail, in virtual time. Nobody looks while they come and go. */
class FailedMembersTest {

  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final Duration HOUR = Duration.ofHours(1);

  private VirtualCluster cluster;
  private Overview overview;

  /** The members named {@code node-*} and {@code shop-*} run the application that is asked. */
  private static void announce(String name, Config.Builder config) {
    var tags = Map.of(ServiceTags.APP, name.startsWith("mail") ? "mail" : "shop");
    config.rejoin(rejoin -> rejoin.withEnabled(true).withForgetAfter(HOUR));
    config.delegate(
        new Delegate() {
          @Override
          public byte[] nodeMeta(int limit) {
            return Tags.encode(tags);
          }
        });
  }

  @BeforeEach
  void start() {
    cluster = VirtualCluster.of(71).nodes(4).configure(FailedMembersTest::announce).joined();
    overview = open("node-1");
    cluster.advance(MINUTE);
  }

  private Overview open(String name) {
    var context = new GenericApplicationContext();
    TestPropertyValues.of("memberlist.trusted-network=true", "memberlist.advice.enabled=false")
        .applyTo(context);
    context.refresh();
    return new Overview(cluster.node(name).memberlist(), context, Optional::empty, List::of);
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  private void kill(String name) {
    cluster.node(name).kill();
    cluster.advance(MINUTE);
  }

  private void restart(String name) {
    cluster.node(name).restart();
    cluster.advance(MINUTE);
  }

  private void add(String name) {
    cluster.add(name);
    restart(name);
  }

  private void leave(String name) {
    cluster.node(name).memberlist().leave(Duration.ofSeconds(5));
    kill(name);
  }

  private JsonNode view() {
    var answer = overview.instances();
    cluster.awaitUntil(answer::isDone, Duration.ofSeconds(2));
    return new JsonMapper().valueToTree(answer.join());
  }

  private List<String> all(String list, String first, String second) {
    return view()
        .get(list)
        .valueStream()
        .map(each -> each.get(first).asString() + " " + each.get(second).asString())
        .toList();
  }

  private List<String> problems() {
    return all("problems", "code", "instance");
  }

  @Test
  void aFailedInstanceHasARowAndIsAProblemUntilItReturns() {
    kill("node-2");

    assertThat(problems()).containsExactly("INSTANCE_FAILED node-2");
    assertThat(all("instances", "name", "answer")).hasSize(4).contains("node-2 FAILED");

    restart("node-2");
    assertThat(problems()).isEmpty();
    assertThat(view().get("replaced")).isEmpty();
  }

  @Test
  void oneThatHasLeftOrIsDismissedOrForgottenIsNoProblem() {
    leave("node-4");
    kill("node-2");
    kill("node-3");
    cluster.node(1).memberlist().forget("node-2");
    assertThat(problems()).containsExactly("INSTANCE_FAILED node-3");

    cluster.advance(HOUR.plus(MINUTE));
    assertThat(problems()).isEmpty();
  }

  @Test
  void eachNewcomerReplacesOneThatIsStillRetried() {
    kill("node-2");
    kill("node-3");

    add("shop-5");
    assertThat(problems()).containsExactly("INSTANCE_FAILED node-3");
    add("shop-6");
    assertThat(problems()).isEmpty();
    assertThat(all("replaced", "name", "replacedBy"))
        .containsExactly("node-2 shop-5", "node-3 shop-6");
    assertThat(view().get("instances").toString()).doesNotContain("node-2", "node-3");
    assertThat(cluster.node(1).memberlist().missing()).hasSize(2);
  }

  @Test
  void historyStaysHistoryWhenTheNewcomerGoes() {
    kill("node-2");
    add("shop-5");
    leave("shop-5");
    assertThat(problems()).isEmpty();

    kill("node-3");
    add("shop-6");
    kill("shop-6");
    assertThat(problems()).containsExactly("INSTANCE_FAILED shop-6");
  }

  @Test
  void anEarlierJoinARestartAndAnotherApplicationReplaceNobody() {
    add("shop-5");
    kill("node-2");
    add("mail-1");
    kill("node-3");
    restart("node-3");
    leave("node-4");
    restart("node-4");

    assertThat(problems()).containsExactly("INSTANCE_FAILED node-2");
  }

  @Test
  void aNewcomerThatJoinsDuringTheSuspicionCounts() {
    var node = cluster.node(1).memberlist();
    cluster.node(2).powerOff();
    cluster.awaitUntil(
        () -> node.node("node-2").orElseThrow().state() == NodeState.SUSPECT, MINUTE);
    var newcomer = cluster.add("shop-5").memberlist();
    newcomer.start();
    newcomer.join(List.of("node-1"));
    assertThat(node.missing()).isEmpty();
    cluster.advance(MINUTE);

    assertThat(all("replaced", "name", "replacedBy")).containsExactly("node-2 shop-5");
  }

  @Test
  void theNewcomerOfOneThatReturnsReplacesAnother() {
    kill("node-2");
    kill("node-3");
    add("shop-5");
    restart("node-2");
    assertThat(problems()).isEmpty();

    kill("node-2");
    assertThat(problems()).containsExactly("INSTANCE_FAILED node-2");
  }

  @Test
  void aMemberOfAnotherApplicationHasNoRowAndIsReplacedByItsLike() {
    add("mail-1");
    kill("mail-1");
    add("shop-5");
    assertThat(problems()).containsExactly("MEMBER_FAILED mail-1");
    assertThat(view().get("instances").toString()).doesNotContain("mail-1");

    add("mail-2");
    assertThat(problems()).isEmpty();
  }

  @Test
  void anInstanceThatFailsWhileItIsAskedCountsOnce() {
    cluster.node(2).kill();

    for (int look = 0; look < 30; look++) {
      assertThat(problems()).hasSize(1);
      cluster.advance(Duration.ofMillis(200));
    }
    assertThat(problems()).containsExactly("INSTANCE_FAILED node-2");
  }

  @Test
  void aNewcomerFromBeforeAFailureDoesNotReplaceItWhileAnotherMemberIsMissing() {
    add("mail-1");
    kill("mail-1");
    add("shop-5");
    kill("node-2");

    assertThat(problems())
        .containsExactlyInAnyOrder("MEMBER_FAILED mail-1", "INSTANCE_FAILED node-2");
  }

  @Test
  void aReplacedInstanceTakesNoSecondNewcomer() {
    kill("node-2");
    add("shop-5");
    add("shop-6");

    assertThat(all("replaced", "name", "replacedBy")).containsExactly("node-2 shop-5");
  }

  @Test
  void anInstanceThatHasRestartedNamesTheOneThatIsStillDead() {
    kill("node-2");
    kill("node-3");
    restart("node-2");

    overview = open("node-2");

    assertThat(problems()).containsExactly("INSTANCE_FAILED node-3");
    assertThat(all("missingElsewhere", "name", "accordingTo")).containsExactly("node-3 node-1");
    restart("node-3");
    assertThat(problems()).isEmpty();
  }

  @Test
  void aReplacementKnowsWhomItHasReplacedAndCanDismissIt() {
    kill("node-2");
    add("shop-5");
    overview = open("shop-5");
    assertThat(problems()).isEmpty();
    assertThat(all("replaced", "name", "replacedBy")).containsExactly("node-2 shop-5");

    var dismissed = overview.dismissElsewhere("node-2");
    cluster.awaitUntil(dismissed::isDone, MINUTE);

    assertThat(view().get("replaced")).isEmpty();
    assertThat(cluster.node(1).memberlist().missing()).isEmpty();
  }

  @Test
  void aReplacementThatSawTheFailureItselfBelievesAnOlderWitness() {
    var node = cluster.node(1).memberlist();
    cluster.node(2).powerOff();
    cluster.awaitUntil(
        () -> node.node("node-2").orElseThrow().state() == NodeState.SUSPECT, MINUTE);
    var newcomer = cluster.add("shop-5").memberlist();
    newcomer.start();
    overview = open("shop-5");
    newcomer.join(List.of("node-3"));
    cluster.advance(MINUTE);

    assertThat(newcomer.missing()).hasSize(1);
    assertThat(all("replaced", "name", "replacedBy")).containsExactly("node-2 shop-5");
  }

  @Test
  void aReportDoesNotBringBackAMemberThatThisNodeHasDismissed() {
    open("node-4");
    kill("node-2");

    cluster.node(1).memberlist().forget("node-2");

    assertThat(problems()).isEmpty();
  }

  @Test
  void answersThatAreKeptFollowAReturnAndADismissalAtOnce() {
    open("node-4");
    kill("node-2");
    kill("node-3");
    var survey = overview.survey();
    cluster.awaitUntil(survey::isDone, MINUTE);
    assertThat(survey.join().get().get("problems").toString()).contains("node-2", "node-3");

    restart("node-2");
    cluster.node(1).memberlist().forget("node-3");

    assertThat(survey.join().get()).containsEntry("problems", List.of());
  }
}
