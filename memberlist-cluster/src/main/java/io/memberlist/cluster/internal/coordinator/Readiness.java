package io.memberlist.cluster.internal.coordinator;

import java.time.Duration;

/** The debounced readiness of an instance: a change takes effect once it has lasted 3 s. */
final class Readiness {

  private static final long STEADY_NANOS = Duration.ofSeconds(3).toNanos();

  private boolean ready;
  private boolean changing;
  private long changingSince;

  Readiness(boolean ready) {
    this.ready = ready;
  }

  void observe(boolean observed, long now) {
    changingSince = changing ? changingSince : now;
    ready = now - changingSince >= STEADY_NANOS ? observed : ready;
    changing = observed != ready;
  }

  boolean isReady() {
    return ready;
  }
}
