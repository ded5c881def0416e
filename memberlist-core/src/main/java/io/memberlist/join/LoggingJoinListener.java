package io.memberlist.join;

import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * The default listener. It warns of a failure once the seeds have had time to start, or at once if
 * waiting cannot help. A line that repeats the one before is logged at DEBUG.
 */
final class LoggingJoinListener implements JoinListener {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.join");

  private static final long START_NANOS = Duration.ofSeconds(30).toNanos();

  private final JoinLoop.Clock clock;
  private final long startNanos;
  private String lastReason = "";
  private Level lastLevel = Level.INFO;

  LoggingJoinListener(JoinLoop.Clock clock) {
    this.clock = clock;
    startNanos = clock.nanoTime();
  }

  @Override
  public void onFailure(int attempt, JoinFailure failure, @Nullable Duration pause) {
    var reason = String.valueOf(failure.cause().getMessage());
    if (pause == null && !failure.alone()) {
      log.error("Gave up joining the cluster after {} attempts: {}", attempt, reason);
      return;
    }
    boolean mayWait = failure.alone() || clock.nanoTime() - startNanos < START_NANOS;
    var level = mayWait && failure.seedsMayBeStarting() ? Level.INFO : Level.WARN;
    var line = "Could not join the cluster, attempt {}: {}";
    // Each level has its own call, because SLF4J 1.7 has no atLevel.
    if (level == lastLevel && reason.equals(lastReason)) {
      log.debug(line, attempt, reason);
    } else if (level == Level.INFO) {
      log.info(line, attempt, reason);
    } else {
      log.warn(line, attempt, reason);
    }
    lastReason = reason;
    lastLevel = level;
  }
}
