package io.memberlist.cluster.internal.coordinator;

import static io.memberlist.UntrustedText.escape;

import java.time.Instant;
import java.util.concurrent.atomic.AtomicLong;

/** Reports and counts work that does not run. Thread-safe. */
final class Skips {

  private final AtomicLong count = new AtomicLong();

  void dueTime(String job, long due, String why) {
    count.incrementAndGet();
    Election.LOG.warn("Skipped {}, due at {}: {}", escape(job), Instant.ofEpochMilli(due), why);
  }

  void call(Object call, String why) {
    count.incrementAndGet();
    Election.LOG.warn("Skipped the deferred call {}: {}", call, why);
  }

  /** Counts a call that came while there was no coordinator. */
  void droppedCall(String call, boolean warn) {
    count.incrementAndGet();
    if (warn) {
      Election.LOG.warn(
          "A call of {} has probably run nowhere, because the coordinator had failed or was out of"
              + " reach. Such calls are dropped until there is one again. For a job that must be"
              + " caught up, use a cron schedule or runOnce",
          call);
    }
  }

  long count() {
    return count.get();
  }
}
