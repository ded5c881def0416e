package io.memberlist.cluster.internal.eviction;

import static io.memberlist.cluster.internal.eviction.Layered.INNER;
import static io.memberlist.cluster.internal.eviction.Layered.OUTER;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Config;
import io.memberlist.test.VirtualCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** In virtual time: evictions follow earlier clears, and events follow both. */
class OrderTest {

  /** Longer than a message travels, and shorter than any wait. */
  private static final Duration AT_ONCE = ofMillis(50);

  private final Map<String, Integer> database = new HashMap<>(Map.of("tea", 0, "rum", 0));
  private VirtualCluster cluster;
  private Layered a;
  private Layered b;

  private void start(long seed) {
    cluster = VirtualCluster.of(seed).preset(() -> Config.lan().withImprovements()).nodes(0).off();
    a = join("a", "shop", false);
    b = join("b", "shop", false);
  }

  private Layered join(String name, String application, boolean listed) {
    var instance = new Layered(cluster, database, name, new TagPeers(application, listed));
    cluster.awaitConverged();
    return instance;
  }

  /** Starts with a sender whose first eviction has been applied. */
  private void startInTouch() {
    start(1);
    a.send(OUTER, "tea");
    cluster.advance(ofSeconds(1));
    b.changes.clear();
  }

  @AfterEach
  void end() {
    cluster.close();
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
  void listenersReadNoOldValue(long seed) {
    start(seed);
    var writers = List.of(a, join("c", "shop", false));
    cluster.latency(ofMillis(1), ofMillis(30));
    cluster.loss(0.02);
    var random = new Random(seed);
    var keys = List.of("tea", "rum");
    var old = new ArrayList<Integer>();
    b.listener = version -> old.add(b.read(keys.get(version % 2)) < version ? version : null);

    for (int version = 2; version < 302; version++) {
      var key = keys.get(version % 2);
      var writer = writers.get(version % 2);
      database.put(key, version);
      writer.send(INNER, random.nextInt(3) == 0 ? null : key);
      writer.send(OUTER, random.nextInt(3) == 0 ? null : key);
      writer.publish(version);
      cluster.advance(ofMillis(random.nextInt(10) == 0 ? 300 : random.nextInt(20)));
    }
    cluster.advance(ofSeconds(1));

    assertThat(old).as("seed %d", seed).hasSize(300).containsOnlyNulls();
    assertThat(b.overtaken).isEmpty();
    assertThat(b.heard.stream().filter(version -> version % 2 == 0)).isSorted();
    assertThat(b.heard.stream().filter(version -> version % 2 == 1)).isSorted();
    assertThat(b.caches.get(OUTER)).isEqualTo(database);
  }

  @Test
  void quickClearsDelayNeitherEvictionsNorEvents() {
    startInTouch();
    b.listener = event -> b.changes.add("event");
    a.send(INNER, null);
    cluster.advance(AT_ONCE);
    a.send(INNER, null);
    a.send(OUTER, "tea");
    a.send(INNER, null);
    a.publish(1);
    cluster.advance(AT_ONCE);

    assertThat(b.changes)
        .containsExactly("clear inner", "clear inner", "evict outer tea", "clear inner", "event");
  }

  @Test
  void anEventWaitsForASearch() {
    startInTouch();
    b.findsKeysAtOnce = false;
    b.listener = event -> b.changes.add("event");
    a.send(OUTER, "tea");
    a.send(OUTER, "rum");
    a.publish(1);
    cluster.advance(ofSeconds(1));

    assertThat(b.changes).containsExactly("evict outer tea", "evict outer rum", "event");
  }

  @Test
  void anEventGoesOnAsSoonAsItsEvictionIsAppliedAndDelaysNoOtherSender() {
    startInTouch();
    var c = join("c", "shop", false);
    a.publishAheadOfAnEviction(1, 0);
    a.publish(2, new byte[0], 0);
    cluster.advance(ofMillis(500));
    c.publish(3);
    cluster.advance(AT_ONCE);
    assertThat(b.heard).containsExactly(3);
    assertThat(b.gate.pending().messages()).isEqualTo(2);

    a.send(OUTER, "tea");
    cluster.advance(AT_ONCE);

    assertThat(b.heard).containsExactly(3, 1, 2);
    assertThat(b.overtaken).isEmpty();
  }

  @Test
  void eachEventWaitsOneSecondFromItsOwnArrival() {
    startInTouch();
    var sentAt = new ArrayList<Duration>();
    for (int event = 0; event < 20; event++) {
      sentAt.add(cluster.now());
      a.publishAheadOfAnEviction(event, 0);
      cluster.advance(ofMillis(100));
    }
    cluster.advance(ofSeconds(1));

    assertThat(b.heard).hasSize(20).isSorted();
    b.heardAt.forEach((event, at) ->
        assertThat(at.minus(sentAt.get(event))).isBetween(ofSeconds(1), ofMillis(1050)));
    assertThat(b.overtaken).hasSize(20).containsOnly("a");
  }

  @Test
  void theTimeBehindASlowListenerCountsAsWaiting() {
    startInTouch();
    b.listener = event -> b.events.await(new CompletableFuture<>(), ofMillis(event == 1 ? 800 : 0));
    var begin = cluster.now();
    a.publish(1);
    a.publishAheadOfAnEviction(2, 0);
    cluster.advance(ofSeconds(3));

    assertThat(b.heardAt.get(2).minus(begin)).isBetween(ofSeconds(1), ofMillis(1050));
  }

  @Test
  void eventsBeyondWhatIsHeldStayInTheChannelAndInOrder() {
    startInTouch();
    int size = b.node.memberlist().config().channelBacklogBytes() / 30;
    var held = new ArrayList<Long>();
    b.listener = event -> held.add(b.gate.pending().messages());
    IntStream.range(0, 6).forEach(event -> a.publishAheadOfAnEviction(event, size));
    a.events.schedule(ofMillis(700), () -> a.send(OUTER, "tea"));
    cluster.advance(ofSeconds(3));

    assertThat(b.heard).containsExactly(0, 1, 2, 3, 4, 5);
    assertThat(Collections.max(held)).isEqualTo(3);
    assertThat(b.overtaken).isEmpty();
  }

  @Test
  void aNodeThatStopsDeliversWhatItHolds() {
    startInTouch();
    a.publishAheadOfAnEviction(1, 0);
    cluster.advance(AT_ONCE);
    assertThat(b.heard).isEmpty();

    b.node.memberlist().shutdown();

    assertThat(b.heard).containsExactly(1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anotherApplicationWaitsOnlyIfBothListTheirCaches(boolean receiverListed) {
    startInTouch();
    var receiver = join("receiver", "billing", receiverListed);
    var listing = join("listing", "search", true);
    listing.send(OUTER, "tea");
    cluster.advance(AT_ONCE);

    a.publishAheadOfAnEviction(1, 0);
    listing.publishAheadOfAnEviction(2, 0);
    cluster.advance(AT_ONCE);

    assertThat(receiver.heard)
        .containsExactlyInAnyOrderElementsOf(receiverListed ? List.of(1) : List.of(1, 2));
  }

  @Test
  void anEvictionFromACacheThatIsNotSharedHereCountsAsApplied() {
    startInTouch();
    a.send("excluded", "tea");
    a.publish(1);
    cluster.advance(AT_ONCE);

    assertThat(b.heard).containsExactly(1);
  }

  @Test
  void aNewInstanceNeedsNoAnswerToKnowThatAnOldEvictionWillNotCome() {
    startInTouch();
    var late = join("late", "shop", false);
    cluster.latency(ofMillis(100), ofMillis(100));
    a.publish(0, new byte[0], 0);
    cluster.advance(ofSeconds(1));

    a.publish(1);
    cluster.advance(ofMillis(150));

    assertThat(late.heard).containsExactly(0, 1);
  }

  @Test
  void aNewInstanceAsksAboutAnEvictionThatSeemsToFollowItsStart() {
    startInTouch();
    var mark = Mark.decode(a.gate.mark());
    var late = join("late", "shop", false);

    a.publish(1, new Mark(mark.id(), 0, true).encode(), 0);
    cluster.advance(AT_ONCE);

    assertThat(late.heard).containsExactly(1);
    assertThat(late.changes).isEmpty();
    assertThat(late.overtaken).isEmpty();
  }

  @Test
  void anEventWhoseEvictionWasLostInACutFollowsTheClear() {
    startInTouch();
    var read = new ArrayList<Integer>();
    b.listener = event -> read.add(b.read("tea"));
    cluster.partition("b");
    cluster.advance(ofSeconds(20));
    b.read("tea");
    database.put("tea", 1);
    a.send(INNER, "tea");
    a.send(OUTER, "tea");
    cluster.advance(ofSeconds(90));
    a.publish(1);
    cluster.heal();

    cluster.awaitUntil(() -> !read.isEmpty(), ofSeconds(55));

    assertThat(read).containsExactly(1);
    assertThat(b.overtaken).isEmpty();
  }

  @Test
  void aCrashClearsTheInnerCacheFirstAndNamesBothAtOnce() {
    startInTouch();
    database.put("tea", 1);

    a.node.kill();
    cluster.advance(ofSeconds(30));

    assertThat(b.read("tea")).isOne();
    assertThat(b.notices).containsExactly("[inner, outer] SENDER_FAILED");
  }

  @Test
  void anEventOfAnApplicationThatSharesOnlyWithItselfCostsNoRoundTrip() {
    start(1);
    var receiver = join("receiver", "billing", true);
    cluster.latency(ofMillis(40), ofMillis(40));
    a.publish(0); // The first message to a member takes longer.
    cluster.advance(ofSeconds(1));
    a.send(OUTER, "tea");
    cluster.advance(ofSeconds(1));

    a.publish(1);
    cluster.advance(ofSeconds(2));

    assertThat(receiver.heardAt).containsEntry(1, b.heardAt.get(1));
    assertThat(receiver.overtaken).isEmpty();
  }
}
