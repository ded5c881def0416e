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
 * A may be cleared first and refilled with stale data from B. In that case A is cleared again.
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

    long clearedAt;
    boolean resting;
  }

  private final Channel channel;
  private final LocalCaches local;
  private final Debouncer<Search> searches;
  private final Map<String, Sender> senders = new LinkedHashMap<>();
  private final Map<String, Cache> caches = new LinkedHashMap<>();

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
    caches.forEach(
        (name, cache) -> {
          if (cache.resting) {
            rest(name, cache);
          }
        });
  }

  private void applyWaiting(String name, Sender sender) {
    while (!sender.waiting.isEmpty()) {
      var eviction = sender.waiting.element().eviction;
      var cache = caches.computeIfAbsent(eviction.cache(), unused -> new Cache());
      boolean covered = cache.clearedAt > sender.waiting.element().arrivedAt;
      if (eviction.key() == null && cache.resting && !covered) {
        return;
      }
      var applied = sender.waiting.remove().applied;
      if (covered && cache.clearedAt >= sender.lastAppliedAt) {
        sender.lastAppliedAt = cache.clearedAt;
        applied.run();
      } else if (eviction.key() != null) {
        sender.lastAppliedAt = ++step;
        evict(eviction.cache(), eviction.key(), applied);
      } else {
        cache.due.add(applied);
        if (!cache.resting) {
          clear(eviction.cache(), cache);
          sender.lastAppliedAt = cache.clearedAt;
        }
      }
    }
    senders.remove(name);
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
    try {
      local.clear(name);
    } finally {
      rest(name, cache);
      cache.due.forEach(Runnable::run);
      cache.due.clear();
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
        });
  }
}
