package io.memberlist.cluster.internal.eviction;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Evictions that wait for something, such as a transaction's end or the node's start, in bounded
 * memory. Beyond {@link #MOST_KEYS} keys of one cache, an {@linkplain Eviction#overflow overflow}
 * takes their place. Not thread-safe.
 *
 * <p>Equal evictions are kept once. If several caches are involved, one may be filled from another,
 * so a repeated eviction comes out twice: in its first place and in its last.
 */
public final class WaitingEvictions {

  public static final int MOST_KEYS = 10_000;

  /** The numbers of the first and the last of several evictions. */
  private record Span(long first, long last) {
    Span with(@Nullable Span other) {
      return other == null
          ? this
          : new Span(Math.min(first, other.first), Math.max(last, other.last));
    }
  }

  private static final class OfCache {
    /** The least recently repeated comes first. */
    final Map<Eviction, Span> kept = new LinkedHashMap<>();

    @Nullable Span dropped;
  }

  private final Map<String, OfCache> caches = new HashMap<>();
  private long number;

  public void add(Eviction eviction) {
    var cache = caches.computeIfAbsent(eviction.cache(), name -> new OfCache());
    number++;
    cache.kept.put(eviction, new Span(number, number).with(cache.kept.remove(eviction)));
    if (cache.kept.size() > MOST_KEYS) {
      var oldest = cache.kept.values().iterator();
      cache.dropped = oldest.next().with(cache.dropped);
      oldest.remove();
    }
  }

  /** Returns how many evictions have ever been added. */
  public long number() {
    return number;
  }

  /** Returns what must be sent for the evictions that were added after that {@link #number}. */
  public List<Eviction> since(long start) {
    var due = new TreeMap<Long, Eviction>();
    caches.forEach((name, cache) -> {
      var evictions = cache.kept;
      if (cache.dropped != null && cache.dropped.last > start) {
        var all = evictions.values().stream().reduce(cache.dropped, Span::with);
        evictions = Map.of(new Eviction(name, null, true), all);
      }
      evictions.forEach((eviction, span) -> {
        if (span.last > start) {
          due.put(span.last, eviction);
        }
        if (span.first > start && span.first < span.last && caches.size() > 1) {
          due.put(span.first, new Eviction(name, eviction.key())); // announced only once
        }
      });
    });
    return List.copyOf(due.values());
  }

  /** Returns all that must be sent, and forgets it. */
  public List<Eviction> take() {
    var all = since(0);
    clear();
    return all;
  }

  public void clear() {
    caches.clear();
  }

  Set<String> caches() {
    return caches.keySet();
  }
}
