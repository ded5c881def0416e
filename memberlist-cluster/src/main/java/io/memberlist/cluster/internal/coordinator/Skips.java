package io.memberlist.cluster.internal.coordinator;

import static io.memberlist.internal.UntrustedText.escape;

import java.time.Instant;
import java.util.concurrent.atomic.AtomicLong;

/** Reports and counts work that does not run. Thread-safe. */
final class Skips {

  private static final String SKIPPED = "Skipped {}, due at {}: {}";

  private static final String SKIPPED_CALL = "Skipped the deferred call {}: {}";

  private final AtomicLong count = new AtomicLong();

  void dueTime(String job, long due, SkipReason why) {
    count.incrementAndGet();
    if (why.expected()) {
      Election.LOG.info(SKIPPED, escape(job), Instant.ofEpochMilli(due), why.text());
    } else {
      Election.LOG.warn(SKIPPED, escape(job), Instant.ofEpochMilli(due), why.text());
    }
  }

  /** Counts a due time that is refused, and returns the exception for its caller. */
  IllegalStateException tooManyNames(String job) {
    count.incrementAndGet();
    return new IllegalStateException(
        ("The job '%s' is not run, because %d other names have run within max-lateness, and one"
                + " that is forgotten could run twice. Let one name do the work of many, and roll"
                + " that out between two runs")
            .formatted(escape(job), RunHistory.MOST_NAMES));
  }

  void call(Object call, String why) {
    count.incrementAndGet();
    Election.LOG.warn(SKIPPED_CALL, call, why);
  }

  void callAtStop(String job) {
    count.incrementAndGet();
    Election.LOG.info(SKIPPED_CALL, escape(job), "this instance stopped before it could run");
  }

  /**
   * Counts a request for coordinator-only work that was dropped because there was no coordinator.
   */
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
