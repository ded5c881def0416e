package io.memberlist.cluster.internal.eviction;

import io.memberlist.Config;
import io.memberlist.Delegate;
import io.memberlist.Tags;
import io.memberlist.channel.Gap;
import io.memberlist.test.VirtualCluster;
import io.memberlist.test.VirtualNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Instances in virtual time that cache the rows of one database, in two caches. */
final class Shop implements AutoCloseable {

  static final Duration STEP = Duration.ofMillis(100);

  final VirtualCluster cluster;
  final List<String> clears = new ArrayList<>();
  private final Map<String, Instance> instances = new LinkedHashMap<>();
  private final Map<String, Integer> versions = new HashMap<>();
  private int rows;

  Shop(long seed, String... names) {
    cluster = VirtualCluster.of(seed).preset(() -> Config.lan().withImprovements()).nodes(0).off();
    for (var name : names) {
      start(name);
    }
    cluster.awaitConverged();
  }

  /** Adds an instance whose node is not yet running. */
  Instance add(String name) {
    var instance = new Instance(cluster.add(name));
    instances.put(name, instance);
    return instance;
  }

  /** Starts a member that has no caches. */
  VirtualNode startOther(String name, Map<String, String> tags) {
    var delegate =
        new Delegate() {
          @Override
          public byte[] nodeMeta(int limit) {
            return Tags.encode(tags);
          }
        };
    var node = cluster.add(Config.lan().withImprovements().name(name).delegate(delegate).build());
    node.restart();
    return node;
  }

  void start(String name) {
    add(name).node.restart();
  }

  void stop(String name) {
    get(name).node.memberlist().leave(Duration.ofSeconds(5));
    get(name).node.memberlist().shutdown();
  }

  Instance get(String name) {
    return instances.get(name);
  }

  List<Instance> running() {
    return instances.values().stream().filter(each -> each.node.running()).toList();
  }

  /** Lets the writers change ten prices a second each. */
  void run(Duration length, String... writers) {
    for (long step = 0; step < length.dividedBy(STEP); step++) {
      for (var writer : writers) {
        get(writer).change();
      }
      cluster.advance(STEP);
    }
  }

  /** Returns the number of outdated prices on each running instance that has any. */
  Map<String, Long> stale() {
    var stale = new LinkedHashMap<String, Long>();
    for (var each : running()) {
      each.prices.forEach((row, version) -> {
        if (!version.equals(versions.get(row))) {
          stale.merge(each.node.name(), 1L, Long::sum);
        }
      });
    }
    return stale;
  }

  @Override
  public void close() {
    cluster.close();
  }

  final class Instance implements LocalCaches, EvictionChannel.Listener {

    final VirtualNode node;
    final EvictionSender outbox = new EvictionSender();
    final Map<String, Integer> prices = new HashMap<>();
    boolean findsKeysAtOnce = true;
    int searches;
    int emptied;

    Instance(VirtualNode node) {
      this.node = node;
      EvictionChannel.open(node.memberlist(), this, new TagPeers(null, true), outbox, this);
    }

    /** Changes a new row that all instances have just read, so no later eviction hides a loss. */
    void change() {
      var row = Integer.toString(++rows);
      instances.values().forEach(each -> each.prices.put(row, 1));
      versions.put(row, 2);
      prices.remove(row);
      outbox.send(new Eviction("prices", new KeyText("text", row)));
    }

    @Override
    public Set<String> names() {
      return Set.of("prices", "stock");
    }

    @Override
    public void clear(String cache) {
      if (cache.equals("prices")) {
        prices.clear();
        emptied++;
      }
    }

    @Override
    public boolean evict(String cache, KeyText key) {
      if (findsKeysAtOnce) {
        prices.remove(key.text());
      }
      return findsKeysAtOnce;
    }

    @Override
    public void search(String cache, List<KeyText> keys) {
      searches++;
      keys.forEach(key -> prices.remove(key.text()));
    }

    @Override
    public void cleared(String cache, Instant time, Gap.Cause cause, String reason) {
      clears.add(node.name() + " " + cache + " " + cause);
    }
  }
}
