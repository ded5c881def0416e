package io.memberlist.spring.internal.node.tags;

import io.memberlist.ConfigException.Violation;
import io.memberlist.spring.autoconfigure.MemberlistConfigProperties;
import io.memberlist.spring.internal.config.checks.CheckedProperties;
import io.memberlist.spring.internal.config.checks.Durations;
import io.memberlist.spring.internal.config.checks.PropertyViolations;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

/** Properties {@code memberlist.discovery.*}: what this application announces about itself. */
@ConfigurationProperties("memberlist.discovery")
public class MemberlistDiscoveryProperties implements CheckedProperties {

  /** When discovery returns suspected members. */
  public enum Suspects {
    /** Only if all available instances of the service are suspected. */
    FALLBACK,
    /** Always. */
    INCLUDE,
    /** Never. */
    EXCLUDE
  }

  private static final Duration MAX_LAST_RESORT = Duration.ofSeconds(60);
  private static final Duration MIN_READINESS_INTERVAL = Duration.ofMillis(10);

  /** Whether to enable service registration and discovery. */
  private boolean enabled = true;

  /** Whether this application announces itself. */
  private boolean register = true;

  /** Name of the service. Default: spring.application.name, or "application" if that is not set. */
  private @Nullable String serviceId;

  /**
   * Host that other services use to call this application. Default: the advertised IP address, or
   * server.address if callers can reach the web server only there.
   */
  private @Nullable String hostname;

  /** Port that other services use to call this application. Default: that of the web server. */
  private @Nullable Integer port;

  /** Port of the actuator. Default: that of the management server. */
  private @Nullable Integer managementPort;

  /**
   * Whether other services call this application over HTTPS. Default: whether the web server has
   * SSL.
   */
  private @Nullable Boolean secure;

  /** Zone of this application. Default: spring.cloud.loadbalancer.zone. */
  private @Nullable String zone;

  /**
   * When discovery returns suspected members: fallback (only if all available instances of the
   * service are suspected), include (always) or exclude (never).
   */
  private Suspects suspects = Suspects.FALLBACK;

  /** Whether load balancing prefers the instances with the shortest round-trip times. */
  private boolean nearestFirst = false;

  /**
   * Order of this discovery client among several; the load balancer uses the same order. Eureka's
   * client has order 0, so set 1 to ask Eureka first.
   */
  private int order = 0;

  /**
   * Whether this instance is announced as unavailable while it refuses traffic or its readiness
   * health group is down.
   */
  private boolean followReadiness = true;

  /**
   * Pause between two checks of the readiness group, if it includes health indicators. It grows
   * fivefold while the group stays down.
   */
  private Duration readinessInterval = Duration.ofSeconds(1);

  /**
   * How long the load balancer prefers other instances after a call to an instance has failed; 0
   * disables this.
   */
  private Duration avoidAfterFailure = Duration.ofSeconds(5);

  /**
   * How long the load balancer keeps calling the last known addresses of instances that have
   * stopped answering gossip, if no other instance remains. At most 60s; 0 disables this. If unset,
   * 60s for instances that announce HTTPS and 0 for others, because another program may have taken
   * the address.
   */
  private @Nullable Duration lastResort;

  /**
   * How long startup waits for the first attempt to join, if the application uses Spring Cloud
   * discovery; 0 disables the wait.
   */
  private Duration joinWait = Duration.ofSeconds(2);

  /**
   * Whether the discovery clients also list instances that are suspected, not ready a minute after
   * starting, or recently failed. Default: true in a Spring Boot Admin server.
   */
  private @Nullable Boolean listUnavailable;

  public boolean isEnabled() {
    return enabled;
  }

  public void setEnabled(boolean enabled) {
    this.enabled = enabled;
  }

  public boolean isRegister() {
    return register;
  }

  public void setRegister(boolean register) {
    this.register = register;
  }

  public @Nullable String getServiceId() {
    return serviceId;
  }

  public void setServiceId(@Nullable String serviceId) {
    this.serviceId = MemberlistConfigProperties.plain(serviceId);
  }

  public @Nullable String getHostname() {
    return hostname;
  }

  public void setHostname(@Nullable String hostname) {
    this.hostname = MemberlistConfigProperties.plain(hostname);
  }

  public @Nullable Integer getPort() {
    return port;
  }

  public void setPort(@Nullable Integer port) {
    this.port = port;
  }

  public @Nullable Integer getManagementPort() {
    return managementPort;
  }

  public void setManagementPort(@Nullable Integer managementPort) {
    this.managementPort = managementPort;
  }

  public @Nullable Boolean getSecure() {
    return secure;
  }

  public void setSecure(@Nullable Boolean secure) {
    this.secure = secure;
  }

  public @Nullable String getZone() {
    return zone;
  }

  public void setZone(@Nullable String zone) {
    this.zone = MemberlistConfigProperties.plain(zone);
  }

  public boolean isFollowReadiness() {
    return followReadiness;
  }

  public void setFollowReadiness(boolean followReadiness) {
    this.followReadiness = followReadiness;
  }

  public Suspects getSuspects() {
    return suspects;
  }

  public void setSuspects(Suspects suspects) {
    this.suspects = suspects;
  }

  public boolean isNearestFirst() {
    return nearestFirst;
  }

  public void setNearestFirst(boolean nearestFirst) {
    this.nearestFirst = nearestFirst;
  }

  public int getOrder() {
    return order;
  }

  public void setOrder(int order) {
    this.order = order;
  }

  public Duration getReadinessInterval() {
    return readinessInterval;
  }

  public void setReadinessInterval(Duration readinessInterval) {
    this.readinessInterval = readinessInterval;
  }

  public Duration getAvoidAfterFailure() {
    return avoidAfterFailure;
  }

  public void setAvoidAfterFailure(Duration avoidAfterFailure) {
    this.avoidAfterFailure = avoidAfterFailure;
  }

  public @Nullable Duration getLastResort() {
    return lastResort;
  }

  public void setLastResort(@Nullable Duration lastResort) {
    this.lastResort = lastResort;
  }

  public Duration getJoinWait() {
    return joinWait;
  }

  public void setJoinWait(Duration joinWait) {
    this.joinWait = joinWait;
  }

  public @Nullable Boolean getListUnavailable() {
    return listUnavailable;
  }

  public void setListUnavailable(@Nullable Boolean listUnavailable) {
    this.listUnavailable = listUnavailable;
  }

  @Override
  public List<Violation> violations() {
    var violations = new PropertyViolations("memberlist.discovery.");
    if (port != null) {
      violations.port("port", port);
    }
    if (managementPort != null) {
      violations.port("management-port", managementPort);
    }
    violations
        .atLeast("readiness-interval", readinessInterval, MIN_READINESS_INTERVAL)
        .notNegative("avoid-after-failure", avoidAfterFailure)
        .notNegative("join-wait", joinWait);
    if (lastResort != null) {
      violations.notNegative("last-resort", lastResort);
      if (lastResort.compareTo(MAX_LAST_RESORT) > 0) {
        violations.refuse(
            "last-resort",
            Durations.format(lastResort),
            "must be at most 60s, because addresses get reused");
      }
    }
    return violations.all();
  }
}
