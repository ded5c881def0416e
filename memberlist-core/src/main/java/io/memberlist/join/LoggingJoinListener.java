package io.memberlist.join;

import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The default listener, which warns of a failure unless it repeats the one before. */
final class LoggingJoinListener implements JoinListener {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.join");

  private String lastReason = "";

  @Override
  public void onFailure(int attempt, JoinFailure failure, @Nullable Duration pause) {
    var reason = String.valueOf(failure.cause().getMessage());
    if (pause == null && !failure.alone()) {
      log.error("Gave up joining the cluster after {} attempts: {}", attempt, reason);
    } else if (reason.equals(lastReason)) {
      log.debug("Could not join the cluster, attempt {}: {}", attempt, reason);
    } else {
      log.warn("Could not join the cluster, attempt {}: {}", attempt, reason);
    }
    lastReason = reason;
  }
}
