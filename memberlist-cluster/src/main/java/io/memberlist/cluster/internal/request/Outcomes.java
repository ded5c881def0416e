package io.memberlist.cluster.internal.request;

import io.memberlist.channel.Channel;
import io.memberlist.cluster.request.Requests.Counter;
import io.memberlist.internal.UntrustedText;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLongArray;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts how requests end, and logs each kind of trouble at most once a minute. */
final class Outcomes {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.cluster.requests");
  private static final long QUIET_NANOS = Duration.ofMinutes(1).toNanos();

  private final AtomicLongArray counts = new AtomicLongArray(Counter.values().length);
  private final Map<String, Long> loggedAt = new HashMap<>();
  private final Channel clock;
  private volatile Map<String, String> settings = Map.of();

  Outcomes(Channel clock) {
    this.clock = clock;
  }

  void nameSettings(Map<String, String> names) {
    settings = Map.copyOf(names);
  }

  /**
   * Returns the user-facing name of the setting for a field of {@code RequestLimits}, for use in
   * error messages.
   */
  String setting(String limit) {
    return settings.getOrDefault(limit, "RequestLimits." + limit);
  }

  void count(Counter counter) {
    count(counter, 1);
  }

  void count(Counter counter, int times) {
    counts.addAndGet(counter.ordinal(), times);
  }

  long get(Counter counter) {
    return counts.get(counter.ordinal());
  }

  /**
   * Logs a warning, at most once a minute for each {@code kind}. {@code kind} must not come from a
   * peer, because every distinct value is kept in a map. {@code text} may, because it is escaped.
   */
  void warn(String kind, String text, @Nullable Throwable cause) {
    if (isDue(kind, clock.nanoTime())) {
      log.warn(UntrustedText.escape(text), cause);
    }
  }

  private synchronized boolean isDue(String kind, long now) {
    var last = loggedAt.get(kind);
    boolean due = last == null || now < last || now - last >= QUIET_NANOS;
    if (due) {
      loggedAt.put(kind, now);
    }
    return due;
  }
}
