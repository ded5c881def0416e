package io.memberlist.internal.channel;

import io.memberlist.internal.log.LogEvent.Level;
import io.memberlist.internal.log.LogText;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Reports possible message loss (a gap) on all channels after the node has caught an {@code Error}.
 * An error such as a full heap strikes between any two steps, so any message or timer may have been
 * lost, as in a restart. The gap waits until the errors have ended, because a handler needs memory
 * to catch up. Thread-safe.
 */
final class ErrorGaps {

  static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(2);

  private final ChannelSession session;
  private final Runnable timer = this::reportIfQuiet;

  /** The latest error, until the channels have been told. */
  private @Nullable Error unreported;

  private long caughtAt;

  ErrorGaps(ChannelSession session) {
    this.session = session;
  }

  /** Notes an error before it allocates. If its timer cannot be set, a self-check stands in. */
  void caught(Error error) {
    long now = session.host.uptime();
    synchronized (this) {
      unreported = error;
      caughtAt = now;
    }
    session.host.scheduleSelfCheck();
    session.host.scheduleAt(now + QUIET_NANOS, timer);
  }

  /** Tells the channels if the errors have ended, and returns whether that is still to be done. */
  boolean reportIfQuiet() {
    long now = session.host.uptime();
    Error error;
    synchronized (this) {
      error = unreported;
      if (error == null || now - caughtAt < QUIET_NANOS) {
        return error != null;
      }
      unreported = null;
    }
    // Another error in these lines is caught in turn, and so repeats them.
    for (var handlerQueue : session.openHandlerQueues()) {
      handlerQueue.addGapAfterError();
      handlerQueue.wake();
    }
    var text = "Messages may have been lost, because the node has caught " + LogText.of(error);
    session.host.log().log(Level.WARN, text);
    return false;
  }
}
