package io.memberlist.spring.internal.node;

import io.memberlist.cluster.internal.handoff.HandOff;
import io.memberlist.cluster.internal.handoff.NoThreadException;
import io.memberlist.spring.internal.Durations;
import io.memberlist.spring.internal.config.LocalPort;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.cloud.CloudPlatform;

/**
 * Warns once if a node on a cloud platform stays alone and all its seeds are loopback addresses.
 * Such seeds work on a laptop, but in the cloud each instance silently forms a cluster of its own.
 */
final class LoopbackSeeds {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.join");

  static final String UNREACHABLE =
      "All seeds are loopback addresses, so instances on other hosts cannot find this one";

  private final @Nullable CloudPlatform platform;
  private final Executor afterUsualStart;
  private boolean scheduled;

  LoopbackSeeds(@Nullable CloudPlatform platform, Executor afterUsualStart) {
    this.platform = platform;
    this.afterUsualStart = afterUsualStart;
  }

  /**
   * Schedules the warning on a timer, because the next join attempt may come much later or never.
   */
  void onFailure(List<String> seeds, BooleanSupplier stillAlone) {
    if (scheduled
        || platform == null
        || platform == CloudPlatform.NONE
        || !LocalPort.areLoopback(seeds)) {
      return;
    }
    Runnable warning =
        () -> {
          if (stillAlone.getAsBoolean()) {
            log.warn(
                "This node is still alone after {}, on the platform {}. {}, and each runs all"
                    + " @RunOnCoordinator jobs itself. Change 'memberlist.join.seeds' from {} to a"
                    + " name of all instances, such as a headless Service on Kubernetes, or set"
                    + " 'memberlist.join.jdbc.enabled=true'. A single instance needs no seeds.",
                Durations.format(JoinTask.USUAL_START),
                platform,
                UNREACHABLE,
                seeds);
          }
        };
    try {
      HandOff.to(afterUsualStart, warning);
      scheduled = true;
    } catch (NoThreadException e) {
      // Rethrowing would end the join attempts. The next failure retries the scheduling.
      log.debug("The warning of loopback seeds is not scheduled yet", e);
    }
  }
}
