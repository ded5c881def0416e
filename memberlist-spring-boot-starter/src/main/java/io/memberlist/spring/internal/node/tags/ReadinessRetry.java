package io.memberlist.spring.internal.node.tags;

import io.memberlist.Memberlist;
import io.memberlist.cluster.internal.NodeExecutor;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Retries starting a {@link ReadinessGroup} whose thread could not be created. It uses the node's
 * timer, because that timer waits for a worker thread instead of failing.
 */
final class ReadinessRetry {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.discovery");

  private static final Duration PAUSE = Duration.ofSeconds(1);

  private volatile @Nullable NodeExecutor timers;

  /**
   * Schedules the attempt after a pause. The caller must not hold a monitor, because that could
   * deadlock with the simulator's lock, which a simulated node takes here.
   */
  void schedule(Memberlist node, Runnable attempt) {
    try {
      var open = timers;
      if (open == null) {
        open = NodeExecutor.open(node, "memberlist.readiness");
        timers = open;
      }
      open.schedule(PAUSE, attempt);
    } catch (IllegalStateException | UnsupportedOperationException e) {
      log.debug("Another thread is opening the channel, or this node offers none", e);
    }
  }
}
