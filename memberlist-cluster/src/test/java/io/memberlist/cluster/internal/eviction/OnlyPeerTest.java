package io.memberlist.cluster.internal.eviction;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** In virtual time: one of two instances ends, so that nobody can report what it has evicted. */
class OnlyPeerTest {

  private static final Map<String, String> GATEWAY = Map.of("boot.app", "gateway");

  private final Shop shop = new Shop(1, "a", "b");

  @AfterEach
  void end() {
    shop.close();
  }

  private void stopInAHurry(String name) {
    shop.get(name).node.memberlist().leave(ofSeconds(1));
    shop.get(name).node.memberlist().shutdown();
  }

  private void awaitEndOfPause(String name) {
    shop.cluster.awaitUntil(() -> !shop.get(name).node.paused(), ofSeconds(60));
  }

  private void assertClearedAll(String name) {
    assertThat(shop.stale()).doesNotContainKey(name);
    assertThat(shop.clears).anyMatch(clear -> clear.startsWith(name + " stock"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anInstanceThatIsCutOffWhileItsOnlyPeerDrainsIsCleared(boolean besideAGateway) {
    if (besideAGateway) {
      shop.startOther("gateway", GATEWAY);
    }
    shop.run(ofSeconds(1), "a");
    shop.run(ofSeconds(60));

    shop.get("a").node.memberlist().leave(ofSeconds(1));
    shop.run(ofSeconds(1));
    shop.cluster.partition("b");
    shop.get("a").change();
    shop.get("a").node.memberlist().shutdown();
    shop.cluster.heal();
    shop.run(ofSeconds(2));

    assertClearedAll("b");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anInstanceThatSleepsThroughTheStopOfItsOnlyPeerIsCleared(boolean besideAGateway) {
    if (besideAGateway) {
      shop.startOther("gateway", GATEWAY);
    }
    shop.run(ofSeconds(5));

    shop.get("b").node.pause(ofSeconds(4));
    shop.get("a").change();
    stopInAHurry("a");
    awaitEndOfPause("b");
    shop.run(ofSeconds(2));

    assertClearedAll("b");
  }

  /** The peer has declared the sleeper dead, so it tells it of no leave. */
  @ParameterizedTest
  @CsvSource({"10, false", "20, false", "20, true", "120, true"})
  void afterALongSleepItIsClearedWhenItFindsThePeerGone(int seconds, boolean heardBefore) {
    if (heardBefore) {
      shop.get("a").change();
    }
    shop.run(ofSeconds(30));

    shop.get("b").node.pause(ofSeconds(seconds));
    shop.run(ofSeconds(seconds - 3));
    shop.get("a").change();
    stopInAHurry("a");
    shop.cluster.awaitUntil(() -> shop.get("b").node.memberlist().numMembers() == 1, ofSeconds(60));
    shop.run(ofSeconds(1));

    assertClearedAll("b");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anInstanceThatSleepsThroughARestartOfItsOnlyPeerIsCleared(boolean heardBefore) {
    if (heardBefore) {
      shop.get("a").change();
    }
    shop.run(ofSeconds(30));

    shop.get("b").node.pause(ofSeconds(30));
    shop.run(ofSeconds(15));
    shop.get("a").change();
    stopInAHurry("a");
    shop.get("a").node.memberlist().start();
    shop.run(ofSeconds(1));
    shop.clears.clear();
    awaitEndOfPause("b");
    shop.run(ofSeconds(2));

    assertClearedAll("b");
  }

  @Test
  void aSuccessorThatStartedAfterTheEvictionIsNoWitness() {
    shop.run(ofSeconds(5));

    shop.get("b").node.pause(ofSeconds(6));
    shop.get("a").change();
    shop.run(ofSeconds(1));
    var successor = shop.add("c").node.memberlist();
    successor.start();
    successor.join(List.of("a"));
    shop.run(ofSeconds(1));
    stopInAHurry("a");
    awaitEndOfPause("b");
    shop.run(ofSeconds(2));

    assertClearedAll("b");
  }

  @Test
  void cachesAreClearedIfTheOnlyOtherInstanceJoinedAfterTheEviction() {
    shop.run(ofSeconds(1), "a");
    shop.run(ofSeconds(60));

    shop.get("a").node.memberlist().leave(ofSeconds(1));
    shop.run(ofSeconds(1));
    shop.cluster.partition("a");
    shop.get("a").change();
    shop.get("a").node.kill();
    shop.cluster.heal();
    var successor = shop.add("c").node.memberlist();
    successor.start();
    successor.join(List.of("b"));
    shop.run(ofSeconds(3));

    assertClearedAll("b");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aThirdInstanceThatHasBeenRestartedTooIsNoWitness(boolean afterALeave) {
    shop.start("c");
    shop.run(ofSeconds(30));

    shop.get("b").node.pause(ofSeconds(30));
    shop.run(ofSeconds(15));
    shop.get("a").change();
    for (var name : List.of("a", "c")) {
      var node = shop.get(name).node.memberlist();
      if (afterALeave) {
        node.leave(ofSeconds(1));
      }
      node.shutdown();
      node.start();
    }
    shop.run(ofSeconds(1));
    shop.clears.clear();
    awaitEndOfPause("b");
    shop.run(ofSeconds(2));

    assertThat(shop.stale()).doesNotContainKey("b");
  }

  @Test
  void aMemberThatIsNoApplicationCausesNoClear() {
    var agent = shop.startOther("agent", Map.of("role", "agent"));
    shop.stop("a");
    shop.run(ofSeconds(30));

    shop.get("b").node.pause(ofSeconds(4));
    agent.memberlist().leave(ofSeconds(1));
    agent.memberlist().shutdown();
    shop.run(ofSeconds(60));

    assertThat(shop.clears).isEmpty();
  }

  @Test
  void theStopOfTheOnlyPeerClearsNothingByItself() {
    shop.run(ofSeconds(1), "a");
    shop.get("b").node.pause(ofSeconds(4));
    shop.run(ofSeconds(20));

    shop.stop("a");
    shop.run(ofSeconds(60));

    assertThat(shop.clears).isEmpty();
  }
}
