package io.memberlist.spring.internal.events;

import io.memberlist.ConfigException.Violation;
import io.memberlist.spring.internal.config.checks.CheckedProperties;
import io.memberlist.spring.internal.config.checks.PropertyViolations;
import java.util.ArrayList;
import java.util.List;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.util.unit.DataSize;

/** Properties {@code memberlist.cluster-events.*}: application events for all members. */
@ConfigurationProperties("memberlist.cluster-events")
public class MemberlistClusterEventsProperties implements CheckedProperties {

  /**
   * Whether events are sent to and received from other members. If false, cache evictions are not
   * shared either.
   */
  private boolean enabled = true;

  /**
   * Packages to which received event types are restricted. Default: all event types that have a
   * listener.
   */
  private List<String> basePackages = new ArrayList<>();

  /** Maximum size of an encoded event. No event above 20 MB can be sent. */
  private DataSize maxSize = DataSize.ofMegabytes(1);

  /** Whether the application also receives its own events. */
  private boolean publishLocally = true;

  public boolean isEnabled() {
    return enabled;
  }

  public void setEnabled(boolean enabled) {
    this.enabled = enabled;
  }

  public List<String> getBasePackages() {
    return basePackages;
  }

  public void setBasePackages(List<String> basePackages) {
    this.basePackages = basePackages;
  }

  public DataSize getMaxSize() {
    return maxSize;
  }

  public void setMaxSize(DataSize maxSize) {
    this.maxSize = maxSize;
  }

  public boolean isPublishLocally() {
    return publishLocally;
  }

  public void setPublishLocally(boolean publishLocally) {
    this.publishLocally = publishLocally;
  }

  @Override
  public List<Violation> violations() {
    var wrong = new PropertyViolations("memberlist.cluster-events.");
    if (maxSize.isNegative()) {
      wrong.refuse("max-size", maxSize, "must not be negative");
    } else if (maxSize.toBytes() > Integer.MAX_VALUE) {
      wrong.refuse("max-size", maxSize, "must be at most " + Integer.MAX_VALUE + "B");
    }
    return wrong.all();
  }
}
