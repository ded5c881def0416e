package io.memberlist.cluster.internal.coordinator;

import java.time.Duration;

/** Measures how long there has been no coordinator, and warns when that is unusually long. */
final class Vacancy {

  private static final long GRACE_NANOS = Duration.ofSeconds(10).toNanos();

  private final CoordinatorSettings settings;
  private final Candidates candidates;
  private boolean vacant;
  private long since;
  private boolean warned;
  private volatile long lengthNanos;

  Vacancy(CoordinatorSettings settings, Candidates candidates) {
    this.settings = settings;
    this.candidates = candidates;
  }

  void update(boolean occupied, boolean majority, long now) {
    if (occupied) {
      if (warned) {
        Election.LOG.info("There is a coordinator again, after {} s", length().toSeconds());
      }
      reset();
      return;
    }
    since = vacant ? since : now;
    vacant = true;
    lengthNanos = now - since;
    if (!warned && now - since >= settings.settleNanos() + GRACE_NANOS) {
      warned = true;
      Election.LOG.warn(
          "There has been no coordinator for {} s, so its jobs do not run: {}",
          length().toSeconds(),
          why(majority));
    }
  }

  private String why(boolean majority) {
    var unheard = candidates.all().stream().filter(Peer::mayHoldUnheard).map(Peer::name).toList();
    if (!unheard.isEmpty()) {
      return unheard
          + " may have the role but have not answered; they may still list "
          + candidates.localName()
          + " at a former address";
    }
    return majority
        ? "the first in line among the other instances " + candidates.counted() + " is not ready"
        : "fewer than min-members ("
            + settings.minMembers()
            + ") instances are in reach; the others listed are "
            + candidates.counted();
  }

  /** Returns whether the vacancy is long enough for a warning. */
  boolean isLong() {
    return warned;
  }

  void reset() {
    vacant = false;
    warned = false;
    lengthNanos = 0;
  }

  /** Returns the length of the vacancy. May be called from any thread. */
  Duration length() {
    return Duration.ofNanos(lengthNanos);
  }
}
