package io.memberlist.spring.internal.node.join;

import io.memberlist.internal.node.JoinProgress;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The progress of joining the cluster.
 *
 * @param seeds the configured seeds
 * @param joined whether one of this node's join attempts has succeeded since the node started;
 *     reaching only itself does not count
 * @param attempts the number of attempts since the node started
 * @param lastSuccess the time of the last successful attempt, or null
 * @param lastFailure the time of the last failed attempt, or null
 * @param failures the reasons for the last failed attempt, by seed
 * @param nextAttempt the time of the next retry, or null if none is scheduled
 */
public record JoinStatus(
    List<String> seeds,
    boolean joined,
    int attempts,
    @Nullable Instant lastSuccess,
    @Nullable Instant lastFailure,
    Map<String, String> failures,
    @Nullable Instant nextAttempt)
    implements JoinProgress {

  public static JoinStatus initial(List<String> seeds) {
    return new JoinStatus(List.copyOf(seeds), false, 0, null, null, Map.of(), null);
  }

  /** Returns the status after a successful attempt. */
  public JoinStatus succeeded(Instant at) {
    return new JoinStatus(seeds, true, attempts + 1, at, lastFailure, failures, null);
  }

  /** Returns the status after a failed attempt. */
  public JoinStatus failed(Instant at, Map<String, String> reasons, @Nullable Instant next) {
    return new JoinStatus(seeds, joined, attempts + 1, lastSuccess, at, reasons, next);
  }

  JoinStatus withoutRetry() {
    return new JoinStatus(seeds, joined, attempts, lastSuccess, lastFailure, failures, null);
  }
}
