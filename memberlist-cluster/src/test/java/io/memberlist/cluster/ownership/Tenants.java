package io.memberlist.cluster.ownership;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Node;
import io.memberlist.cluster.ManagedOwnership;
import io.memberlist.cluster.Ownership;
import io.memberlist.simulator.SimCluster;
import io.memberlist.simulator.campaign.Instance;
import io.memberlist.simulator.campaign.Scenario;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** An application that divides tenants and shards, and measures how long one has two owners. */
class Tenants implements Scenario {

  static final List<String> KEYS = IntStream.range(0, 60).mapToObj(i -> "tenant-" + i).toList();
  static final int SHARDS = 16;
  static final Duration CHECK_INTERVAL = Duration.ofMillis(10);

  final SimCluster cluster;
  final Map<Instance, ManagedOwnership> processes = new LinkedHashMap<>();
  private final UnaryOperator<ManagedOwnership.Builder> settings;
  private Duration overlap = Duration.ZERO;

  Tenants(SimCluster cluster, UnaryOperator<ManagedOwnership.Builder> settings) {
    this.cluster = cluster;
    this.settings = settings;
  }

  @Override
  public void launch(Instance instance) {
    var builder = Ownership.builder(instance.memberlist(), "shop");
    processes.put(instance, settings.apply(builder).build());
  }

  @Override
  public void joined(Instance instance) {
    if (instance.running()) {
      of(instance).setReady(true);
    }
  }

  @Override
  public void exited(Instance instance) {
    processes.remove(instance);
  }

  ManagedOwnership of(Instance instance) {
    return processes.get(instance);
  }

  List<Instance> running() {
    return processes.keySet().stream().filter(Instance::running).toList();
  }

  /** Asks paused processes too, because each could wake up and ask before any timer has run. */
  @Override
  public void check() {
    var owned = new boolean[KEYS.size() + SHARDS];
    boolean twice = false;
    for (var instance : running()) {
      var ownership = of(instance);
      for (int key = 0; key < KEYS.size(); key++) {
        if (owns(instance, KEYS.get(key))) {
          twice |= owned[key];
          owned[key] = true;
        }
      }
      for (int shard : ownership.shards("outbox", SHARDS).mine()) {
        twice |= owned[KEYS.size() + shard];
        owned[KEYS.size() + shard] = true;
      }
    }
    if (twice) {
      overlap = overlap.plus(CHECK_INTERVAL);
      foundTwoOwners();
    }
  }

  boolean owns(Instance instance, String key) {
    return of(instance).isMine(key);
  }

  void foundTwoOwners() {}

  /** Returns for how long some key or shard has had two owners. */
  Duration overlap() {
    return overlap;
  }

  boolean ownsNothing(Instance instance) {
    return KEYS.stream().noneMatch(of(instance)::isMine)
        && of(instance).shards("outbox", SHARDS).mine().isEmpty();
  }

  /** Returns whether every key and shard has an owner. */
  boolean allOwned() {
    return KEYS.stream().allMatch(key -> all().anyMatch(each -> each.isMine(key)))
        && all().flatMap(each -> each.shards("outbox", SHARDS).mine().stream()).distinct().count()
            == SHARDS;
  }

  private Stream<ManagedOwnership> all() {
    return running().stream().map(this::of);
  }

  /** Asserts that all instances take part, name the same owners, and own just that. */
  void assertSettled() {
    var names = running().stream().map(Instance::name).sorted().toList();
    for (var instance : running()) {
      var ownership = of(instance);
      var shards = ownership.shards("outbox", SHARDS);
      var local = List.of(instance.name());
      assertThat(ownership.instances().stream().map(Node::name))
          .as("the instances of %s, seed %s", instance, cluster.seed())
          .containsExactlyElementsOf(names);
      assertThat(KEYS)
          .as("the keys of %s, seed %s", instance, cluster.seed())
          .allMatch(key ->
              ownership.isMine(key) == local.contains(ownership.ownerOf(key).orElseThrow().name()));
      assertThat(IntStream.range(0, SHARDS).boxed())
          .filteredOn(shard -> local.contains(shards.ownerOf(shard).orElseThrow().name()))
          .containsExactlyElementsOf(shards.mine());
    }
    assertThat(allOwned()).as("all is owned, seed %s", cluster.seed()).isTrue();
  }

  @Override
  public void checkAtEnd() {
    assertSettled();
  }
}
