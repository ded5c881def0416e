package io.memberlist.cluster.internal.eviction;

import io.memberlist.cluster.internal.eviction.CacheMessage.Id;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/**
 * Remembers the last eviction per sender and cache that this node has received, or has learned of
 * from another member's report. Times are nanoseconds of the node's clock. Not thread-safe.
 */
final class Counters {

  /**
   * The last known eviction from one cache, within one numbered sequence of a sender's evictions. A
   * restart of the sender begins a new sequence.
   *
   * @param at when the eviction arrived here, in nanoseconds of the node's clock; an estimate if
   *     another member has reported it
   * @param ended whether the sender has stopped or failed, so that no more evictions are expected
   */
  record Last(String sender, String cache, Id id, long at, boolean ended) {}

  private record Source(String sender, long run, String cache) {}

  /**
   * The maximum number of entries. Beyond it, the least recently updated entry is dropped, which at
   * worst causes one unnecessary cache clear.
   */
  private static final int MOST_SOURCES = 50_000;

  private final SequencedMap<Source, Last> oldestFirst = new LinkedHashMap<>();

  void add(Last last) {
    var source = new Source(last.sender, last.id.run(), last.cache);
    oldestFirst.putLast(source, last);
    if (oldestFirst.size() > MOST_SOURCES) {
      oldestFirst.pollFirstEntry();
    }
  }

  /**
   * Returns whether the eviction {@code last} or a later one is recorded for the same sender and
   * cache. Eviction numbers from before and after a restart of the sender are not compared.
   */
  boolean has(Last last) {
    var known = oldestFirst.get(new Source(last.sender, last.id.run(), last.cache));
    return known != null && known.id.number() >= last.id.number();
  }

  /** Returns a sender's last eviction from each cache, including those from before its restarts. */
  List<Last> of(String sender) {
    return oldestFirst.values().stream().filter(last -> last.sender.equals(sender)).toList();
  }

  /**
   * Flags the recorded last evictions of a stopped or failed sender as {@code ended}, meaning that
   * no more are expected. Returns those not flagged before.
   */
  List<Last> end(String sender) {
    var open = of(sender).stream().filter(last -> !last.ended).toList();
    for (var last : open) {
      oldestFirst.put(
          new Source(sender, last.id.run(), last.cache),
          new Last(sender, last.cache, last.id, last.at, true));
    }
    return open;
  }

  /** Returns, for each cache, the most recent eviction by any sender that has stopped or failed. */
  Collection<Last> latestOfEnded() {
    var latest = new LinkedHashMap<String, Last>();
    for (var last : oldestFirst.values()) {
      if (last.ended) {
        latest.merge(last.cache, last, (one, other) -> one.at - other.at >= 0 ? one : other);
      }
    }
    return latest.values();
  }

  /**
   * Removes all entries. Called when the node starts, because its clock is then reset and the
   * recorded times become meaningless.
   */
  void clear() {
    oldestFirst.clear();
  }
}
