package io.memberlist.spring.internal.node.tags;

import io.memberlist.Memberlist;
import io.memberlist.cluster.internal.NodeExecutor;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns if the application has not become ready after a minute, because until then it gets no calls
 * through service discovery and no share of the ownership keys. It uses the node's timer, so that
 * it needs no thread.
 */
final class NeverReady {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.discovery");

  static final Duration PATIENCE = Duration.ofMinutes(1);

  private @Nullable NodeExecutor timers;
  private volatile boolean over;

  /** Starts the timer, unless it has been started or ended before. The node must be running. */
  synchronized void watch(Memberlist node) {
    if (!over && timers == null) {
      try {
        timers = NodeExecutor.open(node, "memberlist.announcement");
        timers.schedule(PATIENCE, this::warn);
      } catch (IllegalStateException | UnsupportedOperationException e) {
        log.debug("The start is not watched, because this node offers no channel", e);
      }
    }
  }

  private void warn() {
    if (!over) {
      log.warn(
          "This application has not become ready within a minute, so it gets no calls by name and"
              + " owns no keys. Membership is not affected. Spring Boot reports readiness once every"
              + " runner and every listener of ApplicationReadyEvent has returned: move endless work"
              + " to a thread of its own. To be called anyway, set"
              + " 'memberlist.discovery.follow-readiness' to false.");
    }
  }

  /** Stops waiting, because the application has reported its readiness or is closing. */
  synchronized void end() {
    if (!over && timers != null) {
      timers.close();
    }
    over = true;
  }
}
