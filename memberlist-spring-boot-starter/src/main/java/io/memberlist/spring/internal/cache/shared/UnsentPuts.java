package io.memberlist.spring.internal.cache.shared;

import java.util.ArrayDeque;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * The keys of the latest puts that stayed local because their cache was not known to reload.
 * Another instance says so only once its first load has ended, and that load may be older than such
 * a put. Thread-safe.
 */
final class UnsentPuts {

  private static final int MOST = 100;

  private record Put(Object key, long at) {}

  private final ArrayDeque<Put> puts = new ArrayDeque<>(0);
  private final LongSupplier clock;

  UnsentPuts(LongSupplier clock) {
    this.clock = clock;
  }

  synchronized void add(Object key) {
    puts.add(new Put(key, clock.getAsLong()));
    if (puts.size() > MOST) {
      puts.remove();
    }
  }

  /** Returns the keys whose put a load can have overlapped, and forgets all. */
  synchronized List<Object> take() {
    long now = clock.getAsLong();
    var keys =
        puts.stream()
            .filter(put -> Math.abs(now - put.at) <= UnansweredMisses.ANSWER_NANOS)
            .map(Put::key)
            .distinct()
            .toList();
    puts.clear();
    return keys;
  }
}
