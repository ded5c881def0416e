package io.memberlist.join;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.JoinResult;
import io.memberlist.MemberlistException;
import io.memberlist.SeedFailure;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Whether waiting can help decides whether an early failure to join is a warning. */
class JoinFailureTest {

  private static final List<String> SEEDS = List.of("a", "b");
  private static final String REFUSED = "connection refused";
  private static final String WRONG_KEY = "could not decrypt the answer";

  private static SeedFailure failed(String seed, String reason) {
    return new SeedFailure(seed, null, reason, new MemberlistException(reason));
  }

  private static JoinFailure ofTwoRequiredSeeds(int answered, SeedFailure... failures) {
    return JoinFailure.of(SEEDS, new JoinResult(answered, answered, List.of(failures)), 2);
  }

  @Test
  void waitingHelpsWhileNoSeedListens() {
    var failure = ofTwoRequiredSeeds(0, failed("a", REFUSED), failed("b", "unknown host"));

    assertThat(failure.seedsMayBeStarting()).isTrue();
  }

  @Test
  void waitingHelpsWhileDiscoveryHasFoundNoSeed() {
    var failure = JoinFailure.of(List.of(), new MemberlistException("no seeds"));

    assertThat(failure.seedsMayBeStarting()).isTrue();
  }

  @Test
  void waitingHelpsWhileOneOfTheRequiredSeedsIsMissing() {
    assertThat(ofTwoRequiredSeeds(1, failed("b", REFUSED)).seedsMayBeStarting()).isTrue();
  }

  @Test
  void waitingDoesNotHelpIfAnySeedHasAnotherKey() {
    var wrongKey = failed("b", WRONG_KEY);

    assertThat(ofTwoRequiredSeeds(0, failed("a", REFUSED), wrongKey).seedsMayBeStarting())
        .isFalse();
    assertThat(ofTwoRequiredSeeds(1, wrongKey).seedsMayBeStarting()).isFalse();
  }

  @Test
  void waitingDoesNotHelpIfTheJoinItselfHasThrown() {
    var failure = JoinFailure.of(SEEDS, new MemberlistException("vetoed"));

    assertThat(failure.seedsMayBeStarting()).isFalse();
  }
}
