package io.memberlist.spring.internal.events;

import io.memberlist.internal.UntrustedText;
import io.memberlist.spring.internal.events.ClusterEventCounts.Outcome;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts the cluster events reported as lost, and logs each kind of loss at most once a minute. */
final class EventLosses {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.cluster");

  private static final long QUIET_NANOS = TimeUnit.MINUTES.toNanos(1);

  /**
   * Limits the size of {@link #logged}, because other members can send any number of event names.
   */
  private static final int MOST_SUBJECTS = 1000;

  private record Kind(String format, String subject) {}

  private final ClusterEventCounts counts;
  private final Map<Kind, Long> logged = new ConcurrentHashMap<>();

  EventLosses(ClusterEventCounts counts) {
    this.counts = counts;
  }

  /** Counts lost events and warns of them like {@link #warn}. */
  void lost(Outcome outcome, long count, String format, String subject, Object... details) {
    counts.count(outcome, count);
    warn(format, subject, details);
  }

  /**
   * Logs a warning at most once a minute per format and subject. The subject fills the format's
   * first placeholder.
   */
  void warn(String format, String subject, Object... details) {
    if (isDue(new Kind(format, subject))) {
      var arguments = new Object[details.length + 1];
      Arrays.setAll(
          arguments, i -> UntrustedText.escape(String.valueOf(i == 0 ? subject : details[i - 1])));
      log.warn(format, arguments);
    }
  }

  private boolean isDue(Kind kind) {
    long now = System.nanoTime();
    var last = logged.get(kind);
    if (last != null && now - last < QUIET_NANOS) {
      return false;
    }
    logged.values().removeIf(time -> now - time >= QUIET_NANOS);
    return logged.size() < MOST_SUBJECTS && logged.putIfAbsent(kind, now) == null;
  }
}
