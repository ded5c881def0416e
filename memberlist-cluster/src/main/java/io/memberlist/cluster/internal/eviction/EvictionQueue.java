package io.memberlist.cluster.internal.eviction;

import io.memberlist.channel.Channel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Applies evictions in the order of their arrival, because a cache could otherwise be refilled from
 * another that is still stale. Adjacent clears of one cache become one: a clear waits for the
 * messages that have already arrived, until one of them is something else. Use this class only from
 * the callbacks and tasks of its channel, which run one at a time.
 */
final class EvictionQueue {

  private static final Duration BETWEEN_SEARCHES = Duration.ofMillis(200);

  private record Search(KeyText key, Runnable applied) {}

  private record Clear(String cache, List<Runnable> applied) {}

  private final Channel channel;
  private final LocalCaches local;
  private final Debouncer<Search> searches;
  private @Nullable Clear due;

  EvictionQueue(Channel channel, LocalCaches local) {
    this.channel = channel;
    this.local = local;
    this.searches = new Debouncer<>(channel, Duration.ZERO, BETWEEN_SEARCHES, this::search);
  }

  /**
   * Removes a key after the earlier evictions. Returns false for a clear, and for a key that needs
   * a search, both of which belong to {@link #add}.
   */
  boolean evictAtOnce(Eviction eviction) {
    var key = eviction.key();
    if (key == null) {
      return false;
    }
    clearIfDue();
    return local.evict(eviction.cache(), key, eviction.digest());
  }

  /** Applies a clear or searches for a key, and then calls {@code applied}. */
  void add(Eviction eviction, Runnable applied) {
    if (eviction.key() instanceof KeyText key) {
      searches.add(eviction.cache(), new Search(key, applied));
    } else if (due != null && due.cache.equals(eviction.cache())) {
      due.applied.add(applied);
    } else {
      try {
        clearIfDue();
      } finally {
        due = new Clear(eviction.cache(), new ArrayList<>(List.of(applied)));
        channel.execute(this::clearIfDue);
      }
    }
  }

  /** Catches up with the tasks and timers that a stop or an error may have lost. */
  void restart() {
    clearIfDue();
    searches.restart();
  }

  private void clearIfDue() {
    var clear = due;
    if (clear != null) {
      due = null;
      try {
        local.clear(clear.cache);
      } finally {
        clear.applied.forEach(Runnable::run);
      }
    }
  }

  private void search(String cache, List<Search> all) {
    try {
      local.search(cache, all.stream().map(Search::key).toList());
    } finally {
      all.forEach(search -> search.applied.run());
    }
  }
}
