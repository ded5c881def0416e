package io.memberlist.cluster.internal.eviction;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.NodeState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** In virtual time: instances evict and are replaced while the one called "away" is absent. */
class RolloutDuringAbsenceTest {

  private static final String AWAY = "away";

  enum End {
    LEAVE,
    SHUTDOWN,
    KILL,
    POWER_OFF
  }

  private final List<String> others = new ArrayList<>();
  private Shop shop;

  private void start(long seed, List<String> names) {
    others.addAll(names);
    shop = new Shop(seed, AWAY);
    names.forEach(shop::start);
    shop.run(ofSeconds(20));
  }

  @AfterEach
  void close() {
    shop.close();
  }

  private void evict(String name) {
    shop.get(name).change();
    shop.run(ofMillis(100));
  }

  /** A crash has to be noticed, as the manual says. A stop need not be. */
  private void replace(String name, End end, String successor) {
    var node = shop.get(name).node;
    others.remove(name);
    switch (end) {
      case LEAVE -> node.memberlist().leave(ofSeconds(1));
      case SHUTDOWN -> {}
      case KILL -> node.kill();
      case POWER_OFF -> node.powerOff();
    }
    if (node.running()) {
      node.memberlist().shutdown();
    } else {
      shop.cluster.awaitUntil(() -> isMissedByAll(name), ofSeconds(60));
    }
    var next = (successor.equals(name) ? node : shop.add(successor).node).memberlist();
    next.start();
    next.join(others);
    others.add(successor);
  }

  private boolean isMissedByAll(String name) {
    return others.stream()
        .flatMap(other -> shop.get(other).node.memberlist().node(name).stream())
        .noneMatch(member -> member.state() == NodeState.ALIVE);
  }

  private void assertFreshSoonAfterContact() {
    shop.cluster.heal();
    shop.cluster.awaitUntil(() -> !shop.get(AWAY).node.paused(), ofSeconds(600));
    shop.get(others.get(0)).node.memberlist().join(List.of(AWAY));
    shop.run(ofSeconds(2));
    assertThat(shop.stale()).as("seed %d", shop.cluster.seed()).doesNotContainKey(AWAY);
  }

  private List<String> clears() {
    return shop.clears.stream().filter(clear -> clear.startsWith(AWAY)).toList();
  }

  @ParameterizedTest
  @CsvSource({"LEAVE, 2", "LEAVE, 20", "SHUTDOWN, 0", "SHUTDOWN, 20", "KILL, 20", "POWER_OFF, 20"})
  void aQuietSuccessorDoesNotHideWhatItsPredecessorEvicted(End end, int seconds) {
    start(1, List.of("a", "b"));
    shop.cluster.partition(AWAY);
    shop.run(ofSeconds(seconds));
    evict("a");
    replace("a", end, "a");
    shop.run(ofSeconds(seconds));

    assertFreshSoonAfterContact();
  }

  @ParameterizedTest
  @CsvSource({"LEAVE", "KILL"})
  void evictingAfterARestartInTheSameProcessDoesNotHideALostEviction(End end) {
    start(1, List.of("a", "b"));
    evict("a");
    shop.run(ofSeconds(20));
    shop.cluster.partition(AWAY);
    shop.run(ofSeconds(20));
    evict("a");
    replace("a", end, "a");
    evict("a");
    shop.run(ofSeconds(5));

    assertFreshSoonAfterContact();
  }

  /** A node that reaches only itself, by a ping or as one of its seeds, is still cut off. */
  @ParameterizedTest
  @CsvSource({"3, ''", "20, ''", "20, -new", "100, ''", "100, -new"})
  void ifAllOthersWereReplacedAllCachesAreCleared(int seconds, String suffix) {
    start(1, List.of("a", "b"));
    shop.cluster.partition(AWAY);
    shop.run(ofSeconds(seconds));
    var away = shop.get(AWAY).node.memberlist();
    away.ping(AWAY, away.localNode().address());
    shop.run(ofSeconds(2));
    evict("a");
    replace("a", End.LEAVE, "a" + suffix);
    replace("b", End.LEAVE, "b" + suffix);

    assertFreshSoonAfterContact();
    assertThat(clears()).anyMatch(clear -> clear.startsWith("away stock"));
  }

  static LongStream seeds() {
    return LongStream.rangeClosed(1, Long.getLong("campaigns", 24));
  }

  @ParameterizedTest
  @Tag("long")
  @MethodSource("seeds")
  void noRolloutLeavesAStaleEntry(long seed) {
    var random = new SplittableRandom(seed);
    start(seed, List.of("a", "b", "c", "d", "e").subList(0, random.nextInt(2, 6)));
    if (random.nextBoolean()) {
      shop.run(ofSeconds(1), "a");
    }
    if (random.nextBoolean()) {
      shop.get(AWAY).node.pause(ofSeconds(random.nextInt(4, 150)));
    } else {
      shop.cluster.partition(AWAY);
    }
    shop.run(someTime(random));
    for (int step = random.nextInt(5); step >= 0; step--) {
      evict(others.get(random.nextInt(others.size())));
      shop.run(ofSeconds(random.nextInt(4)));
      var name = others.get(random.nextInt(others.size()));
      var end = End.values()[random.nextInt(End.values().length)];
      replace(name, end, random.nextBoolean() ? name : name + step);
    }
    shop.run(someTime(random));

    assertFreshSoonAfterContact();
  }

  private static Duration someTime(SplittableRandom random) {
    return ofSeconds(new int[] {2, 4, 10, 80}[random.nextInt(4)]);
  }
}
