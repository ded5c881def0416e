package io.memberlist.cluster.internal.eviction;

import io.memberlist.cluster.internal.eviction.CacheMessage.Id;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The last eviction of each sender from each cache that this node has applied or made up for. Times
 * are nanoseconds of the node's clock. Not thread-safe.
 */
final class Counters {

  /**
   * The last eviction of one start of a node from one cache.
   *
   * @param ended whether that start has stopped or failed, and so delivers nothing any more
   */
  record Last(String sender, String cache, Id id, long at, boolean ended) {}

  private record Source(String sender, long run, String cache) {}

  /** Only senders that have long been quiet are forgotten, at the price of one needless clear. */
  private static final int MOST_SOURCES = 50_000;

  private final Map<Source, Last> oldestFirst = new LinkedHashMap<>();

  void add(Last last) {
    var source = new Source(last.sender, last.id.run(), last.cache);
    oldestFirst.remove(source);
    oldestFirst.put(source, last);
    if (oldestFirst.size() > MOST_SOURCES) {
      oldestFirst.remove(oldestFirst.keySet().iterator().next());
    }
  }

  /** Returns whether this node has that eviction, or a later one of the same sender and cache. */
  boolean has(Last last) {
    var known = oldestFirst.get(new Source(last.sender, last.id.run(), last.cache));
    return known != null && known.id.number() >= last.id.number();
  }

  /** Returns the last evictions of all starts of a member. */
  List<Last> of(String sender) {
    return oldestFirst.values().stream().filter(last -> last.sender.equals(sender)).toList();
  }

  /** Marks a sender as ended, and returns the evictions for which that is new. */
  List<Last> end(String sender) {
    var open = of(sender).stream().filter(last -> !last.ended).toList();
    for (var last : open) {
      oldestFirst.put(
          new Source(sender, last.id.run(), last.cache),
          new Last(sender, last.cache, last.id, last.at, true));
    }
    return open;
  }

  /** Returns for each cache the latest eviction among the senders that have ended. */
  Collection<Last> latestOfEnded() {
    var latest = new LinkedHashMap<String, Last>();
    for (var last : oldestFirst.values()) {
      if (last.ended) {
        latest.merge(last.cache, last, (one, other) -> one.at - other.at >= 0 ? one : other);
      }
    }
    return latest.values();
  }

  /** Forgets all, because times of different starts of the node cannot be compared. */
  void clear() {
    oldestFirst.clear();
  }
}
