package io.memberlist.cluster.internal.eviction;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.channel.ChannelHandler;
import io.memberlist.test.VirtualCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Four caches, each filled from the one before as soon as it has lost its entry. */
class EvictionQueueTest implements LocalCaches {

  private static final List<String> LAYERS = List.of("first", "second", "third", "fourth");

  private final int[] cached = new int[LAYERS.size()];
  private final List<String> clears = new ArrayList<>();
  private int database;

  @Test
  void noBurstOfClearsLeavesAnOldValue() {
    try (var cluster = VirtualCluster.of(1).nodes(1).started()) {
      var channel = cluster.nodes().get(0).memberlist().channel("test", ChannelHandler.NONE);
      var queue = new EvictionQueue(channel, this);
      Consumer<Eviction> apply =
          eviction -> {
            if (!queue.evictAtOnce(eviction)) {
              queue.add(eviction, () -> {});
            }
          };
      for (int seed = 0; seed < 2_000; seed++) {
        var burst = burst(new Random(seed));
        channel.execute(() -> burst.subList(0, 3).forEach(apply));
        channel.execute(() -> database++);
        channel.execute(() -> burst.subList(3, burst.size()).forEach(apply));
        cluster.advance(Duration.ofSeconds(2));

        assertThat(cached).as("seed %d: %s", seed, burst).containsOnly(database);
      }
    }
  }

  @Test
  void onlyAdjacentClearsOfOneCacheBecomeOneAndNoneWaitsForATimer() {
    try (var cluster = VirtualCluster.of(1).nodes(1).started()) {
      var channel = cluster.nodes().get(0).memberlist().channel("test", ChannelHandler.NONE);
      var queue = new EvictionQueue(channel, this);
      var applied = new ArrayList<String>();
      var storm = List.of("first", "first", "first", "second", "first", "first");

      channel.execute(
          () -> storm.forEach(it -> queue.add(new Eviction(it, null), () -> applied.add(it))));
      cluster.advance(Duration.ofMillis(1));

      assertThat(clears).containsExactly("first", "second", "first");
      assertThat(applied).isEqualTo(storm);
    }
  }

  /** Three unrelated evictions, and then a change from the inside out, with more in between. */
  private static List<Eviction> burst(Random random) {
    var burst = new ArrayList<Eviction>();
    for (int i = 0; i < 3; i++) {
      burst.add(any(LAYERS.get(random.nextInt(4)), random));
    }
    for (var layer : LAYERS) {
      burst.add(any(layer, random));
      for (int i = random.nextInt(3); i > 0; i--) {
        burst.add(any(LAYERS.get(random.nextInt(4)), random));
      }
    }
    return burst;
  }

  private static Eviction any(String cache, Random random) {
    return new Eviction(cache, random.nextBoolean() ? null : new KeyText("text", "tea"));
  }

  @Override
  public Set<String> names() {
    return Set.copyOf(LAYERS);
  }

  @Override
  public void clear(String cache) {
    clears.add(cache);
    int layer = LAYERS.indexOf(cache);
    cached[layer] = layer == 0 ? database : cached[layer - 1];
  }

  @Override
  public boolean evict(String cache, KeyText key) {
    clear(cache);
    return true;
  }

  @Override
  public void search(String cache, List<KeyText> keys) {
    throw new AssertionError("every key is found at once");
  }
}
