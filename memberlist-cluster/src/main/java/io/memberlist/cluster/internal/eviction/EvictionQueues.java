package io.memberlist.cluster.internal.eviction;

import io.memberlist.channel.Channel;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;

/**
 * Applies each sender's evictions in order, because a cache could otherwise be refilled from
 * another cache that is still stale. Use this class only from the callbacks and tasks of its
 * channel, which run one at a time.
 *
 * <p>This class clears a cache at most once per {@link #REST}. A request to clear it sooner waits,
 * and holds up its sender's later evictions. One clear then serves all queued requests to clear
 * that cache, so that their waits do not add up.
 *
 * <p>That shared clear can break the order: if a sender's queue holds "evict from B, then clear A",
 * A may be cleared first and refilled with stale data from B. In that case A is cleared again after
 * its cooldown. What is applied meanwhile is repeated after that, because a third cache may have
 * been refilled from A.
 */
final class EvictionQueues {

  private static final Duration REST = Duration.ofMillis(200);

  private record Entry(Eviction eviction, long arrivedAt, Runnable applied) {}

  private record Search(KeyText key, Runnable applied) {}

  private static final class Sender {
    final Queue<Entry> waiting = new ArrayDeque<>();
    long lastAppliedAt;
  }

  private static final class Cache {
    /**
     * The completion callbacks of other members' requests to clear this cache that have been
     * dequeued but not yet carried out. The next clear of the cache runs them all.
     */
    final List<Runnable> due = new ArrayList<>();

    /** The evictions from other caches that have overtaken {@link #due}. */
    final WaitingEvictions overtakers = new WaitingEvictions();

    long clearedAt;
    boolean resting;
  }

  private final Channel channel;
  private final LocalCaches local;
  private final Debouncer<Search> searches;
  private final Map<String, Sender> senders = new LinkedHashMap<>();

  /** The caches that were cleared lately. */
  private final Map<String, Cache> caches = new LinkedHashMap<>();

  /** Those of {@link #caches} that have a clear due. */
  private final Map<String, Cache> overtaken = new LinkedHashMap<>();

  /**
   * A logical clock that orders arrivals, evictions and clears. The node's clock cannot, because
   * many of them may share one timestamp.
   */
  private long step;

  EvictionQueues(Channel channel, LocalCaches local) {
    this.channel = channel;
    this.local = local;
    this.searches = new Debouncer<>(channel, Duration.ZERO, REST, this::search);
  }

  /** Applies an eviction after the sender's earlier ones, and then calls {@code applied}. */
  void add(String sender, Eviction eviction, Runnable applied) {
    var from = senders.computeIfAbsent(sender, unused -> new Sender());
    from.waiting.add(new Entry(eviction, ++step, applied));
    applyWaiting(sender, from);
  }

  /** Schedules the timers again after a restart, because a node drops its timers when it stops. */
  void restart() {
    searches.restart();
    caches.forEach((name, cache) -> {
      if (cache.resting) {
        rest(name, cache);
      }
    });
  }

  private void applyWaiting(String name, Sender sender) {
    while (!sender.waiting.isEmpty()) {
      var eviction = sender.waiting.element().eviction;
      var cache = caches.get(eviction.cache());
      long clearedAt = cache == null ? 0 : cache.clearedAt;
      boolean covered = clearedAt > sender.waiting.element().arrivedAt;
      if (eviction.key() == null && cache != null && cache.resting && !covered) {
        return;
      }
      var applied = sender.waiting.remove().applied;
      overtaken.forEach((other, waits) -> {
        if (!other.equals(eviction.cache())) {
          waits.overtakers.add(eviction);
        }
      });
      if (covered && clearedAt >= sender.lastAppliedAt) {
        sender.lastAppliedAt = clearedAt;
        applied.run();
      } else if (eviction.key() != null) {
        sender.lastAppliedAt = ++step;
        evict(eviction.cache(), eviction.key(), applied);
      } else {
        var asked = clearSoon(eviction.cache(), applied);
        if (asked.due.isEmpty()) {
          sender.lastAppliedAt = asked.clearedAt;
        }
      }
    }
    senders.remove(name);
  }

  /** Clears a cache now, or at the end of its cooldown. */
  private Cache clearSoon(String name, Runnable applied) {
    var cache = caches.computeIfAbsent(name, unused -> new Cache());
    cache.due.add(applied);
    if (cache.resting) {
      overtaken.put(name, cache);
    } else {
      clear(name, cache);
    }
    return cache;
  }

  /**
   * Applies evictions again. If a clear among them must wait, only the keys behind it are repeated
   * once more, so that two caches cannot make each other clear for ever.
   */
  private void repeat(List<Eviction> evictions) {
    var waiting = new ArrayList<Cache>();
    for (var eviction : evictions) {
      if (eviction.key() != null) {
        evict(eviction.cache(), eviction.key(), () -> {});
        waiting.forEach(cache -> cache.overtakers.add(eviction));
      } else {
        var cache = clearSoon(eviction.cache(), () -> {});
        if (!cache.due.isEmpty()) {
          waiting.add(cache);
        }
      }
    }
  }

  private void evict(String cache, KeyText key, Runnable applied) {
    boolean found = true;
    try {
      found = local.evict(cache, key);
    } finally {
      if (found) {
        applied.run();
      }
    }
    if (!found) {
      searches.add(cache, new Search(key, applied));
    }
  }

  private void search(String cache, List<Search> all) {
    try {
      local.search(cache, all.stream().map(Search::key).toList());
    } finally {
      all.forEach(search -> search.applied.run());
    }
  }

  private void clear(String name, Cache cache) {
    cache.clearedAt = ++step;
    var due = List.copyOf(cache.due);
    cache.due.clear();
    overtaken.remove(name);
    rest(name, cache);
    try {
      local.clear(name);
      repeat(cache.overtakers.take());
    } finally {
      due.forEach(Runnable::run);
    }
  }

  private void rest(String name, Cache cache) {
    cache.resting = true;
    channel.schedule(
        REST,
        () -> {
          cache.resting = false;
          new LinkedHashMap<>(senders).forEach(this::applyWaiting);
          if (!cache.resting && !cache.due.isEmpty()) {
            clear(name, cache);
          }
          if (senders.isEmpty()) {
            caches.values().removeIf(each -> !each.resting);
          }
        });
  }
}
