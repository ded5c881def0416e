package io.memberlist.spring.autoconfigure.cluster;

import io.memberlist.ConfigException.Violation;
import io.memberlist.spring.autoconfigure.CheckedProperties;
import io.memberlist.spring.autoconfigure.PropertyViolations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.DeprecatedConfigurationProperty;
import org.springframework.util.unit.DataSize;

/** Properties {@code memberlist.cluster-events.*}: application events for all members. */
@ConfigurationProperties("memberlist.cluster-events")
public class MemberlistClusterEventsProperties implements CheckedProperties {

  private static final String UNUSED =
      "Events travel on a channel. Remove this property once no member runs an older version.";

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

  /**
   * Maximum size of an event that this instance forwards by gossip. Applies only to the old event
   * format of this library's earliest releases. The value is clamped to between 1KB and 1500B.
   */
  private DataSize maxGossipSize = DataSize.ofKilobytes(1);

  /** Maximum size of an encoded event. No event above 20 MB can be sent. */
  private DataSize maxSize = DataSize.ofMegabytes(1);

  /**
   * How long an event in the old format of this library's earliest releases is remembered, so that
   * it is delivered only once.
   */
  private Duration duplicateWindow = Duration.ofMinutes(5);

  /** Whether the application also receives its own events. */
  private boolean publishLocally = true;

  /**
   * Whether members that cannot receive the current event format are sent events in the old format
   * of this library's earliest releases. Go programs with compression on are never sent any.
   * Default: true for a member that announces an application name, has the same tag names as this
   * instance, or has sent such an event.
   */
  private @Nullable Boolean sendToOldMembers;

  /**
   * Whether to install the Reactor hooks that let ClusterEventPublisher detect reactive
   * transactions. Default: true if a bean obtains that publisher and reactive transactions are
   * possible.
   */
  private @Nullable Boolean reactorHooks;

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

  @Deprecated(since = "1.0")
  @DeprecatedConfigurationProperty(reason = UNUSED, since = "1.0")
  public DataSize getMaxGossipSize() {
    return maxGossipSize;
  }

  @Deprecated(since = "1.0")
  public void setMaxGossipSize(DataSize maxGossipSize) {
    this.maxGossipSize = maxGossipSize;
  }

  public DataSize getMaxSize() {
    return maxSize;
  }

  public void setMaxSize(DataSize maxSize) {
    this.maxSize = maxSize;
  }

  @Deprecated(since = "1.0")
  @DeprecatedConfigurationProperty(reason = UNUSED, since = "1.0")
  public Duration getDuplicateWindow() {
    return duplicateWindow;
  }

  @Deprecated(since = "1.0")
  public void setDuplicateWindow(Duration duplicateWindow) {
    this.duplicateWindow = duplicateWindow;
  }

  public boolean isPublishLocally() {
    return publishLocally;
  }

  public void setPublishLocally(boolean publishLocally) {
    this.publishLocally = publishLocally;
  }

  public @Nullable Boolean getSendToOldMembers() {
    return sendToOldMembers;
  }

  public void setSendToOldMembers(@Nullable Boolean sendToOldMembers) {
    this.sendToOldMembers = sendToOldMembers;
  }

  public @Nullable Boolean getReactorHooks() {
    return reactorHooks;
  }

  public void setReactorHooks(@Nullable Boolean reactorHooks) {
    this.reactorHooks = reactorHooks;
  }

  @Override
  public List<Violation> violations() {
    var wrong = new PropertyViolations("memberlist.cluster-events.");
    if (maxGossipSize.isNegative()) {
      wrong.refuse("max-gossip-size", maxGossipSize, "must not be negative");
    }
    if (maxSize.isNegative()) {
      wrong.refuse("max-size", maxSize, "must not be negative");
    } else if (maxSize.toBytes() > Integer.MAX_VALUE) {
      wrong.refuse("max-size", maxSize, "must be at most " + Integer.MAX_VALUE + "B");
    }
    return wrong.positive("duplicate-window", duplicateWindow).all();
  }
}
