package io.memberlist.spring.internal.cache;

import io.memberlist.channel.Gap;
import io.memberlist.spring.internal.status.CacheStatus;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Records the cache clears caused by possibly missed evictions: counts and the latest few.
 * Thread-safe.
 */
final class ClearHistory {

  private record Counted(String cache, Gap.Cause cause) {}

  private static final int LATEST = 5;

  private final Map<Counted, Long> counts = new ConcurrentHashMap<>();
  private final Map<String, List<CacheStatus.Clear>> latest = new ConcurrentHashMap<>();

  ClearHistory() {}

  /** Records that a cache was cleared. */
  void add(String cache, Instant time, Gap.Cause cause, String reason) {
    var clear = new CacheStatus.Clear(time, cause.name().toLowerCase(Locale.ROOT), reason);
    latest.merge(
        cache,
        List.of(clear),
        (earlier, one) -> Stream.concat(one.stream(), earlier.stream()).limit(LATEST).toList());
    counts.merge(new Counted(cache, cause), 1L, Long::sum);
  }

  /** Forgets a cache that has been removed. */
  void forget(String cache) {
    latest.remove(cache);
    Stream.of(Gap.Cause.values()).forEach(cause -> counts.remove(new Counted(cache, cause)));
  }

  /** Returns how often a cache was cleared for a cause. */
  long count(String cache, Gap.Cause cause) {
    return counts.getOrDefault(new Counted(cache, cause), 0L);
  }

  /** Returns a cache's status, with its latest clears. */
  CacheStatus statusOf(String cache) {
    return new CacheStatus(cache, latest.getOrDefault(cache, List.of()));
  }
}
