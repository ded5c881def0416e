package io.memberlist.spring.internal.request;

import io.memberlist.cluster.request.RequestLimits;
import io.memberlist.spring.internal.config.checks.Durations;
import io.memberlist.spring.internal.config.checks.InvalidMemberlistPropertyException;
import io.memberlist.spring.internal.config.checks.PropertyViolations;
import java.time.Duration;
import java.util.Map;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.util.unit.DataSize;

/** Properties {@code memberlist.requests.*}: the limits on sending and answering requests. */
@ConfigurationProperties("memberlist.requests")
public class MemberlistRequestsProperties {

  /** Maps each component of {@link RequestLimits} to its property, for use in error messages. */
  static final Map<String, String> SETTINGS =
      Map.of(
          "timeout", "memberlist.requests.timeout",
          "maxOpen", "memberlist.requests.max-open",
          "maxBytes", "memberlist.requests.max-size",
          "handlers", "memberlist.requests.handlers");

  /** How long a request waits for its answers, up to 60s. */
  private Duration timeout = Duration.ofSeconds(5);

  /**
   * Maximum number of this instance's requests that wait for answers, and of other members'
   * requests that wait for its handlers.
   */
  private int maxOpen = 1024;

  /** Maximum size of a request or an answer, up to 16MB. */
  private DataSize maxSize = DataSize.ofMegabytes(1);

  /**
   * Maximum number of handlers that run at a time, up to 256. A handler with an open request of its
   * own does not count. Unless this is 1, a request may exceed the limit if no handler of its type
   * is running, so that one slow type cannot block the others.
   */
  private int handlers = 16;

  public Duration getTimeout() {
    return timeout;
  }

  public void setTimeout(Duration timeout) {
    this.timeout = timeout;
  }

  public int getMaxOpen() {
    return maxOpen;
  }

  public void setMaxOpen(int maxOpen) {
    this.maxOpen = maxOpen;
  }

  public DataSize getMaxSize() {
    return maxSize;
  }

  public void setMaxSize(DataSize maxSize) {
    this.maxSize = maxSize;
  }

  public int getHandlers() {
    return handlers;
  }

  public void setHandlers(int handlers) {
    this.handlers = handlers;
  }

  /**
   * Validates the properties and converts them to limits. This class is not a bean, so that only
   * applications that use requests bind it.
   */
  RequestLimits toLimits() {
    var violations = new PropertyViolations("memberlist.requests.").positive("timeout", timeout);
    if (timeout.compareTo(RequestLimits.MAX_TIMEOUT) > 0) {
      violations.refuse("timeout", Durations.format(timeout), "must be at most 60s");
    }
    if (maxOpen < 1 || maxOpen > 1_000_000) {
      violations.refuse("max-open", maxOpen, "must be within 1..1000000");
    }
    if (maxSize.toBytes() < 1 || maxSize.compareTo(DataSize.ofMegabytes(16)) > 0) {
      violations.refuse("max-size", maxSize, "must be within 1B..16MB");
    }
    if (handlers < 1 || handlers > 256) {
      violations.refuse("handlers", handlers, "must be within 1..256");
    }
    if (!violations.all().isEmpty()) {
      throw new InvalidMemberlistPropertyException(violations.all());
    }
    return new RequestLimits(timeout, maxOpen, (int) maxSize.toBytes(), handlers);
  }
}
