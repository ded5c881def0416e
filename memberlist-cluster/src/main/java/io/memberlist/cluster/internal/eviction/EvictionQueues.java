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
 * Applies each sender's evictions in their order, because one cache may be filled from another. Use
 * it only in turn with the handler of its channel.
 *
 * <p>A cache rests after a clear. A further clear waits for the end of the rest, and so does all
 * that its sender has sent after it. These waits do not add up, because a clear also stands for all
 * others of that cache that have arrived by then. If one of those should have followed an eviction
 * that was still waiting, the cache may have been filled from an outdated one in between, so it is
 * cleared again after its next rest.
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
    /** What to call after the next clear, for each sent one that it stands for. */
    final List<Runnable> due = new ArrayList<>();

    long clearedAt;
    boolean resting;
  }

  private final Channel channel;
  private final LocalCaches local;
  private final Debouncer<Search> searches;
  private final Map<String, Sender> senders = new LinkedHashMap<>();
  private final Map<String, Cache> caches = new LinkedHashMap<>();

  /** Orders arrivals and changes, of which many happen at one reading of the clock. */
  private long step;

  EvictionQueues(Channel channel, LocalCaches local) {
    this.channel = channel;
    this.local = local;
    this.searches = new Debouncer<>(channel, Duration.ZERO, REST, this::search);
  }

  /** Applies an eviction in its turn, and then calls {@code applied}. */
  void add(String sender, Eviction eviction, Runnable applied) {
    var from = senders.computeIfAbsent(sender, unused -> new Sender());
    from.waiting.add(new Entry(eviction, ++step, applied));
    applyWaiting(sender, from);
  }

  /** Replaces the timers that ended with the node's previous start. */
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
