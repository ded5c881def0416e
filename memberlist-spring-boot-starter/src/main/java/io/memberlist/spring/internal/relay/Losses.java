package io.memberlist.spring.internal.relay;

import io.memberlist.internal.UntrustedText;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Counts and logs the messages that a relay could not deliver. */
public final class Losses {

  /** The reason why a message was lost. */
  public enum Reason {
    TOO_LARGE,
    UNSENT,
    GAP,
    UNREADABLE;

    String tag() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.cluster");

  private static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final String relay;
  private final AtomicLongArray counts = new AtomicLongArray(Reason.values().length);
  private final AtomicLongArray loggedAt = new AtomicLongArray(Reason.values().length);

  /** Creates the counters. The relay's name appears in log lines and meter tags. */
  public Losses(String relay) {
    this.relay = relay;
  }

  /** Counts a loss. Each reason is logged at most once in ten seconds. */
  public void add(Reason reason, String detail) {
    add(reason, Level.WARN, detail);
  }

  @SuppressWarnings("EnumOrdinal") // the index never leaves this class
  void add(Reason reason, Level level, String detail) {
    long count = counts.incrementAndGet(reason.ordinal());
    long now = System.nanoTime();
    if (count == 1 || now - loggedAt.get(reason.ordinal()) > QUIET_NANOS) {
      loggedAt.set(reason.ordinal(), now);
      log.atLevel(level)
          .log("{} relay: {} ({} so far)", relay, UntrustedText.escape(detail), count);
    }
  }

  @SuppressWarnings("EnumOrdinal")
  long count(Reason reason) {
    return counts.get(reason.ordinal());
  }

  String relay() {
    return relay;
  }
}
