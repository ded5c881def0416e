package io.memberlist.cluster.internal.coordinator;

import java.time.Instant;
import java.util.concurrent.atomic.AtomicLong;

/** Reports and counts work that does not run. Thread-safe. */
final class Skips {

  private final AtomicLong count = new AtomicLong();

  void dueTime(String job, long due, String why) {
    count.incrementAndGet();
    Election.LOG.warn("Skipped {}, due at {}: {}", job, Instant.ofEpochMilli(due), why);
  }

  void call(Object call, String why) {
    count.incrementAndGet();
    Election.LOG.warn("Skipped the deferred call {}: {}", call, why);
  }

  long count() {
    return count.get();
  }
}
