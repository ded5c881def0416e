package io.memberlist.spring.internal.jobs;

import io.memberlist.ConfigException.Violation;
import io.memberlist.spring.internal.config.checks.CheckedProperties;
import io.memberlist.spring.internal.config.checks.PropertyViolations;
import java.time.Duration;
import java.util.List;
import org.springframework.boot.context.properties.ConfigurationProperties;

/**
 * Properties {@code memberlist.coordinator.*}: choosing the instance that runs cluster-wide jobs.
 */
@ConfigurationProperties("memberlist.coordinator")
public class MemberlistCoordinatorProperties implements CheckedProperties {

  /**
   * How long to wait before a coordinator is chosen, after startup or after the coordinator has
   * failed.
   */
  private Duration settleTime = Duration.ofSeconds(5);

  /** Minimum number of instances that the coordinator must reach, itself included. */
  private int minMembers = 1;

  /**
   * How long a stopping instance waits for its running jobs to finish before another instance takes
   * them over.
   */
  private Duration handOverTimeout = Duration.ofSeconds(15);

  /** How late a missed run of a cron job, or a deferred call, may still start. */
  private Duration maxLateness = Duration.ofMinutes(10);

  /**
   * How long after startup an instance takes no job and does not become the coordinator while its
   * seeds may point to other members but it has reached none of them; 0 disables the wait.
   */
  private Duration joinWait = Duration.ofMinutes(1);

  public Duration getSettleTime() {
    return settleTime;
  }

  public void setSettleTime(Duration settleTime) {
    this.settleTime = settleTime;
  }

  public int getMinMembers() {
    return minMembers;
  }

  public void setMinMembers(int minMembers) {
    this.minMembers = minMembers;
  }

  public Duration getHandOverTimeout() {
    return handOverTimeout;
  }

  public void setHandOverTimeout(Duration handOverTimeout) {
    this.handOverTimeout = handOverTimeout;
  }

  public Duration getMaxLateness() {
    return maxLateness;
  }

  public void setMaxLateness(Duration maxLateness) {
    this.maxLateness = maxLateness;
  }

  public Duration getJoinWait() {
    return joinWait;
  }

  public void setJoinWait(Duration joinWait) {
    this.joinWait = joinWait;
  }

  @Override
  public List<Violation> violations() {
    return new PropertyViolations("memberlist.coordinator.")
        .notNegative("settle-time", settleTime)
        .atLeast("min-members", minMembers, 1)
        .notNegative("hand-over-timeout", handOverTimeout)
        .notNegative("max-lateness", maxLateness)
        .notNegative("join-wait", joinWait)
        .all();
  }
}
