package io.memberlist.internal.node;

import static io.memberlist.internal.node.TestCluster.seed;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Config;
import io.memberlist.internal.net.CurrentSeeds;
import io.memberlist.internal.node.TestCluster.Host;
import io.memberlist.internal.node.TestCluster.Streams;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How soon a missing seed is found, and what the search costs the seeds and their provider. */
class SeedSearchTest {

  private final TestCluster cluster = new TestCluster();
  private final List<String> provided = new ArrayList<>();
  private int questions;

  /** Puts the regular rounds off, so that whatever is found is found by the search. */
  private static Config.Builder searchOnly(Config.Builder config) {
    return config.rejoin(rejoin -> rejoin.withEnabled(true).withInterval(Duration.ofHours(1)));
  }

  private Host start(int host) {
    return cluster.start(host, SeedSearchTest::searchOnly);
  }

  private Host startWithProvider(int host) {
    return cluster.start(host, config -> searchOnly(config).rejoinSeeds(this::askProvider));
  }

  private List<String> askProvider() {
    questions++;
    return List.copyOf(provided);
  }

  @Test
  void aSeedThatStartsLateIsFoundWithinASecondOrTwo() {
    var node = start(2);
    node.join(1);
    cluster.runSeconds(300);

    var seed = start(1);
    cluster.runSeconds(2);

    assertThat(seed.members()).containsExactly("n1", "n2");
  }

  @Test
  void aNameThatDoesNotResolveIsLookedUpEveryThreeSecondsAndDelaysNoOtherSeed() {
    var node = start(2);
    node.join(List.of("first:7946", seed(3)));
    cluster.runSeconds(10);
    node.lookedUp.clear();
    node.dialled.clear();

    cluster.runSeconds(30);

    assertThat(node.lookedUp).hasSize(10);
    assertThat(node.streamsTo(3)).isEqualTo(30);
  }

  /** The seed would take the jobs 5 s after its start. */
  @ParameterizedTest
  @ValueSource(ints = {300, 301, 302})
  void anOnlySeedWhoseNameResolvesLateIsFoundWithinThreeSeconds(int late) {
    start(2).join(List.of("first:7946"));
    cluster.runSeconds(late);

    cluster.name("first", 1);
    var seed = start(1);
    cluster.runSeconds(3);

    assertThat(seed.members()).containsExactly("n1", "n2");
  }

  @Test
  void aSeedThatReturnsIsFoundAndTheSearchEnds() {
    var seed = start(1);
    provided.add(seed(1));
    var node = startWithProvider(2);
    node.join(1);
    seed.leave();
    seed.kill();
    cluster.runSeconds(90);
    assertThat(node.members()).containsExactly("n2");

    var returned = start(1);
    cluster.runSeconds(2);
    assertThat(returned.members()).containsExactly("n1", "n2");

    cluster.runSeconds(5);
    questions = 0;
    cluster.runSeconds(60);
    assertThat(questions).isZero();
  }

  @Test
  void aSeedThatHasLeftAndRestartsBetweenTwoPingsIsFound() {
    var seed = start(1);
    start(2).join(1);
    seed.leave();
    cluster.runSeconds(60);

    var restarted = start(1);
    cluster.runSeconds(2);

    assertThat(restarted.members()).containsExactly("n1", "n2");
  }

  @Test
  void theProviderIsLeftAloneTwoMinutesAfterADepartureButTheSeedIsStillFound() {
    var seed = start(1);
    provided.add(seed(1));
    startWithProvider(2).join(1);
    seed.leave();
    seed.kill();
    cluster.runSeconds(125);
    assertThat(questions).isPositive();

    questions = 0;
    cluster.runSeconds(300);
    var returned = start(1);
    cluster.runSeconds(2);

    assertThat(questions).isZero();
    assertThat(returned.members()).containsExactly("n1", "n2");
  }

  @Test
  void theDepartureOfAnotherMemberCostsOneQuestionIfAllSeedsAreAlive() {
    start(1);
    provided.add(seed(1));
    startWithProvider(2).join(1);
    var other = start(3);
    other.join(1);
    cluster.runSeconds(5);

    other.leave();
    cluster.runSeconds(60);

    assertThat(questions).isEqualTo(1);
  }

  @Test
  void aProviderWithoutSeedsIsAskedEveryThreeSecondsAndOnlyInTheFirstMinute() {
    startWithProvider(2).join();

    cluster.runSeconds(30);
    assertThat(questions).isEqualTo(10);

    cluster.runSeconds(300);
    assertThat(questions).isBetween(19, 20);
  }

  @Test
  void theFirstSeedThatAProviderNamesIsTriedWithoutAskingAgain() {
    var node = startWithProvider(2);
    node.join();
    cluster.runSeconds(10);
    provided.add(seed(1));
    questions = 0;
    cluster.runSeconds(20);

    start(1);
    cluster.runSeconds(2);

    assertThat(questions).isEqualTo(1);
    assertThat(node.members()).containsExactly("n1", "n2");
  }

  @Test
  void aStartingNodeThatOthersHaveFoundStopsAskingItsProvider() {
    startWithProvider(2).join();
    cluster.runSeconds(10);

    start(3).join(2);
    questions = 0;
    cluster.runSeconds(30);

    assertThat(questions).isZero();
  }

  @Test
  void aSeedThatItsProviderHasWithdrawnIsNotJoined() {
    var withdrawn = new ArrayList<String>();
    var seeds = new CurrentSeeds(List::of, withdrawn::contains);
    var node = cluster.start(2, config -> searchOnly(config).rejoinSeeds(seeds));
    node.join(1);
    cluster.runSeconds(5);

    withdrawn.add(seed(1));
    var stranger = start(1);
    cluster.runSeconds(60);

    assertThat(stranger.members()).containsExactly("n1");
  }

  @Test
  void aNodeThatHasLeftDoesNotSearch() {
    var node = start(2);
    node.join(1);
    node.leave();
    node.dialled.clear();

    cluster.runSeconds(30);

    assertThat(node.dialled).isEmpty();
  }

  @Test
  void onlyAFewMembersOfALargerClusterSearchInEachRound() {
    var seed = start(1);
    var others = IntStream.rangeClosed(2, 13).mapToObj(this::start).toList();
    others.forEach(node -> node.join(1));
    cluster.runSeconds(10);
    seed.leave();
    seed.kill();
    cluster.runSeconds(10);
    others.forEach(node -> node.dialled.clear());

    cluster.runSeconds(50);

    assertThat(others.stream().mapToLong(node -> node.streamsTo(1)).sum())
        .as("streams in 50 rounds of about four searchers")
        .isBetween(150L, 250L);
  }

  @Test
  void theSearchEndsAtALoadBalancerThatLeadsToAKnownMember() {
    var member = start(1);
    var node = start(2);
    node.join(9);
    member.join(2);
    cluster.forward(9, member);
    cluster.runSeconds(10);
    node.dialled.clear();

    cluster.runSeconds(60);

    assertThat(node.streamsTo(9)).isZero();
  }

  @Test
  void theSearchEndsAtASeedThatHasAnotherKey() {
    cluster.start(1, config -> config.secretKey("sixteen bytes: A".getBytes(UTF_8)));
    var node =
        cluster.start(
            2, config -> searchOnly(config).secretKey("sixteen bytes: B".getBytes(UTF_8)));
    node.join(1);
    cluster.runSeconds(10);
    node.dialled.clear();

    cluster.runSeconds(60);

    assertThat(node.dialled).isEmpty();
    assertThat(node.members()).containsExactly("n2");
  }

  @Test
  void aSeedIsFoundAtAnAddressThatAWebServerHadBefore() {
    start(1).streams = Streams.ANSWERED_BY_A_WEB_SERVER;
    start(2).join(1);
    cluster.runSeconds(200);

    var seed = start(1);
    cluster.runSeconds(2);

    assertThat(seed.members()).containsExactly("n1", "n2");
  }

  @Test
  void aSeedBehindAProxyThatClosesStreamsIsFoundOnceItIsUp() {
    var seed = start(1);
    seed.streams = Streams.CLOSED;
    start(2).join(1);
    cluster.runSeconds(200);

    seed.streams = Streams.SERVED;
    cluster.runSeconds(2);

    assertThat(seed.members()).containsExactly("n1", "n2");
  }

  @Test
  void aNodeWithoutSeedsThatRestartsUnnoticedJoinsThoseWhoStillListIt() {
    start(1);
    start(2).join(1);
    cluster.runSeconds(10);

    var restarted = start(1);
    cluster.runSeconds(3);

    assertThat(restarted.members()).containsExactly("n1", "n2");
  }
}
