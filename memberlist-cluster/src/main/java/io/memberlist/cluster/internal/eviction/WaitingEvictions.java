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
 * <p>The evictions of one key are kept once: as the latest put if all are puts. If several caches
 * are involved, one may be filled from another, so a repeated eviction comes out twice: in its
 * first place and in its last.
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

  private record Kept(Eviction eviction, Span span) {}

  private static final class OfCache {
    /** By the eviction without its put. The least recently repeated comes first. */
    final Map<Eviction, Kept> kept = new LinkedHashMap<>();

    @Nullable Span dropped;
  }

  private final Map<String, OfCache> caches = new HashMap<>();
  private long number;

  public void add(Eviction eviction) {
    var cache = caches.computeIfAbsent(eviction.cache(), name -> new OfCache());
    number++;
    var plain = eviction.sparing(Eviction.NO_DIGEST);
    var earlier = cache.kept.remove(plain);
    var span = new Span(number, number).with(earlier == null ? null : earlier.span);
    boolean onlyPuts = earlier == null || earlier.eviction.put() != null;
    cache.kept.put(plain, new Kept(onlyPuts ? eviction : plain, span));
    if (cache.kept.size() > MOST_KEYS) {
      var oldest = cache.kept.values().iterator();
      cache.dropped = oldest.next().span.with(cache.dropped);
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
      var evictions = cache.kept.values();
      if (cache.dropped != null && cache.dropped.last > start) {
        var all = evictions.stream().map(Kept::span).reduce(cache.dropped, Span::with);
        evictions = List.of(new Kept(Eviction.overflowOf(name), all));
      }
      for (var kept : evictions) {
        var span = kept.span;
        if (span.last > start) {
          due.put(span.last, kept.eviction);
        }
        if (span.first > start && span.first < span.last && caches.size() > 1) {
          // An overflow is announced only once.
          due.put(span.first, kept.eviction.overflow() ? new Eviction(name, null) : kept.eviction);
        }
      }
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
