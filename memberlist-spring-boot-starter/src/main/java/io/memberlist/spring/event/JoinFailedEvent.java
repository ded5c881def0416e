package io.memberlist.spring.event;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Published when the starter's attempt to join the cluster fails. A node that finds itself to be
 * the first member does not publish the same failure again.
 */
public class JoinFailedEvent extends MemberlistEvent {
  private static final long serialVersionUID = 1L;

  private final int attempt;

  @SuppressWarnings("serial") // The copy is serializable.
  private final Map<String, String> failures;

  private final @Nullable Duration nextDelay;

  /**
   * Creates a new event.
   *
   * @param origin where and when it happened
   * @param attempt the attempt number, starting at 1
   * @param failures the failure reason for each seed
   * @param nextDelay pause before the next attempt, null if there is none
   */
  public JoinFailedEvent(
      EventOrigin origin, int attempt, Map<String, String> failures, @Nullable Duration nextDelay) {
    super(origin);
    this.attempt = attempt;
    this.failures = Collections.unmodifiableMap(new LinkedHashMap<>(failures));
    this.nextDelay = nextDelay;
  }

  /** Returns the number of the attempt, from 1. */
  public int getAttempt() {
    return attempt;
  }

  /** Returns the failure reason for each seed. */
  @JsonProperty
  public Map<String, String> getFailures() {
    return failures;
  }

  /** Returns the pause before the next attempt, null if there is none. */
  public @Nullable Duration getNextDelay() {
    return nextDelay;
  }

  @Override
  public String toString() {
    return "JoinFailedEvent[attempt=%s, failures=%s, nextDelay=%s]"
        .formatted(attempt, failures, nextDelay);
  }
}
