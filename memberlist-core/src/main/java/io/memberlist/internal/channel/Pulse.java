package io.memberlist.internal.channel;

import io.memberlist.Problem;
import io.memberlist.internal.log.LogEvent.Level;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/**
 * Notices that recurring work is due but does not run, as after an {@code OutOfMemoryError} between
 * two of its steps, and starts it again. It counts the node's self-checks instead of time, so that
 * a pause of the process counts only once.
 */
final class Pulse {

  /** The checks are 5 s apart, so the first and the last of these span 30 s. */
  private static final int CHECKS_UNTIL_STALLED = 7;

  private final String work;
  private final ChannelHost host;
  private final BooleanSupplier due;
  private final Runnable restart;
  private final AtomicInteger missedChecks = new AtomicInteger();
  private volatile long firstMissAt;

  /**
   * Creates the pulse of some work, which is named as at the start of a sentence.
   *
   * @param restart must do no harm if the work is only slow
   */
  Pulse(String work, ChannelHost host, BooleanSupplier due, Runnable restart) {
    this.work = work;
    this.host = host;
    this.due = due;
    this.restart = restart;
  }

  /** Notes that the work has run. */
  void beat() {
    if (missedChecks.get() != 0) {
      missedChecks.set(0);
    }
  }

  /** Counts one self-check, and returns whether the work is due, so that another must follow. */
  boolean check() {
    if (!due.getAsBoolean()) {
      beat();
      return false;
    }
    int missed = missedChecks.incrementAndGet();
    if (missed == 1) {
      firstMissAt = host.uptime();
    } else {
      restart.run();
    }
    if (missed == CHECKS_UNTIL_STALLED) {
      host.log().log(Level.WARN, text());
    }
    return true;
  }

  Optional<Problem> problem() {
    if (!due.getAsBoolean()) {
      return Optional.empty();
    }
    host.scheduleSelfCheck(); // The error may have ended the checks too.
    return missedChecks.get() < CHECKS_UNTIL_STALLED
        ? Optional.empty()
        : Optional.of(
            new Problem(Problem.Code.PROTOCOL_STALLED, text(), host.instant(firstMissAt)));
  }

  private String text() {
    return work
        + " has not run for 30 s or more, which a full heap can cause; restart this process if"
        + " that lasts";
  }
}
