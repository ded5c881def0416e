package io.memberlist.cluster.internal.coordinator;

import static io.memberlist.internal.UntrustedText.escape;

import java.time.Duration;

/**
 * Measures how long one duty has been without an elected instance, and warns when that is unusually
 * long.
 */
final class Vacancy {

  private static final long GRACE_NANOS = Duration.ofSeconds(10).toNanos();

  private final CoordinatorSettings settings;
  private final Candidates candidates;
  private final DutyId duty;
  private boolean vacant;
  private long since;
  private boolean warned;
  private volatile long lengthNanos;

  Vacancy(CoordinatorSettings settings, Candidates candidates, DutyId duty) {
    this.duty = duty;
    this.settings = settings;
    this.candidates = candidates;
  }

  /**
   * Updates how long no instance has held the duty, and warns once if that is unusually long.
   *
   * @param quietly suppresses the warning for a job, because the lack of a coordinator has already
   *     been logged
   */
  void update(boolean occupied, boolean majority, long now, boolean quietly) {
    if (occupied) {
      if (warned && duty.isCoordinator()) {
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
      if (duty.isCoordinator()) {
        Election.LOG.warn(
            "There has been no coordinator for {} s, so its jobs do not run: {}",
            length().toSeconds(),
            why(majority));
      } else if (!quietly) {
        Election.LOG.warn(
            "No instance has taken {} for {} s: {}", duty, length().toSeconds(), why(majority));
      }
    }
  }

  private String why(boolean majority) {
    var unheard = candidates.all().stream().filter(Peer::mayHoldUnheard).map(Peer::name).toList();
    if (!unheard.isEmpty()) {
      return escape(unheard.toString())
          + " may have the role but have not answered; they may still list "
          + candidates.localName()
          + " at a former address";
    }
    var others = escape(candidates.counted().toString());
    return majority
        ? "the first in line among the other instances " + others + " has not taken over"
        : "fewer than min-members ("
            + settings.minMembers()
            + ") instances are in reach; the others listed are "
            + others;
  }

  /** Returns whether the duty has been vacant long enough for a warning. */
  boolean isLong() {
    return warned;
  }

  void reset() {
    vacant = false;
    warned = false;
    lengthNanos = 0;
  }

  /** Returns for how long no instance has held the duty. May be called from any thread. */
  Duration length() {
    return Duration.ofNanos(lengthNanos);
  }
}
