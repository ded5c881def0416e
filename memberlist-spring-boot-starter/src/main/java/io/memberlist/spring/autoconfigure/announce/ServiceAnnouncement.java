package io.memberlist.spring.autoconfigure.announce;

import io.memberlist.Internal;
import io.memberlist.Memberlist;
import io.memberlist.MemberlistException;
import io.memberlist.NodeMetadataException;
import io.memberlist.OperationTimeoutException;
import io.memberlist.spring.autoconfigure.MemberlistDiscoveryProperties;
import io.memberlist.spring.autoconfigure.NodeTags;
import io.memberlist.spring.discovery.ServiceTags;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.core.env.Environment;

/**
 * Announces this application as an instance of a service, in tags of the node. The ports are known
 * before the node starts; afterwards only readiness changes.
 *
 * @hidden
 */
@Internal
public final class ServiceAnnouncement
    implements ApplicationListener<AvailabilityChangeEvent<ReadinessState>> {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.discovery");

  /** An update does not wait for its broadcast, which gossip spreads in the background. */
  private static final Duration NO_WAIT = Duration.ofMillis(1);

  private final MemberlistDiscoveryProperties properties;
  private final NodeTags tags;
  private final ObjectProvider<Memberlist> memberlist;
  private final Environment environment;
  private final ApplicationContext context;
  private volatile boolean accepting;
  private volatile boolean outOfService;
  private volatile @Nullable Integer reportedWebPort;
  private volatile @Nullable Integer reportedManagementPort;

  /** Creates an announcement that publishes the given properties in the node's tags. */
  public ServiceAnnouncement(
      MemberlistDiscoveryProperties properties,
      NodeTags tags,
      ObjectProvider<Memberlist> memberlist,
      ApplicationContext context) {
    this.properties = properties;
    this.tags = tags;
    this.memberlist = memberlist;
    this.environment = context.getEnvironment();
    this.context = context;
    tags.beforeAnnouncing(this::refreshTags);
  }

  /**
   * Announces the given port as that of the application's web server.
   *
   * @deprecated the port is found without this call; set {@code memberlist.discovery.port} to
   *     announce another
   */
  @Deprecated(since = "1.0")
  public void webServerListens(int port) {
    reportedWebPort = port;
    update();
  }

  /**
   * Announces the given port as that of the actuator's web server.
   *
   * @deprecated the port is found without this call; set {@code
   *     memberlist.discovery.management-port} to announce another
   */
  @Deprecated(since = "1.0")
  public void managementServerListens(int port) {
    reportedManagementPort = port;
    update();
  }

  /** Tracks the readiness of this context, ignoring events propagated from child contexts. */
  @Override
  public void onApplicationEvent(AvailabilityChangeEvent<ReadinessState> event) {
    if (event.getSource() instanceof ApplicationContext source && source != context) {
      return;
    }
    accepting = event.getState() == ReadinessState.ACCEPTING_TRAFFIC;
    update();
  }

  /** Sets whether this instance is out of service regardless of the application's readiness. */
  public void setOutOfService(boolean out) {
    outOfService = out;
    update();
  }

  /** Returns whether this instance is announced as accepting traffic. */
  public boolean isUp() {
    return !outOfService && (accepting || !properties.isFollowReadiness());
  }

  private void refreshTags() {
    setTags();
    if (isStarting()) {
      tags.announce(ServiceTags.SINCE, Long.toString(Instant.now().toEpochMilli()));
    }
  }

  /** Returns whether the node that asks for its metadata is still starting. */
  private boolean isStarting() {
    try {
      var node = memberlist.getIfUnique();
      return node == null || node.status() == Memberlist.Status.STOPPED;
    } catch (BeansException e) {
      return true; // the node is starting while its bean is being created
    }
  }

  /** Writes the service tags and returns whether any of them changed. */
  private boolean setTags() {
    int webPort = listeningPort("server", reportedWebPort);
    int port = properties.getPort() != null ? properties.getPort() : webPort;
    int management =
        properties.getManagementPort() != null
            ? properties.getManagementPort()
            : listeningPort("management", reportedManagementPort);
    boolean separatePort = management > 0 && management != port;
    boolean changed = tags.announce(ServiceTags.APP, serviceId());
    changed |= tags.announce(ServiceTags.PORT, port > 0 ? String.valueOf(port) : null);
    changed |= tags.announce(ServiceTags.SECURE, isSecure() ? "1" : null);
    changed |=
        tags.announce(
            ServiceTags.MANAGEMENT_PORT, separatePort ? String.valueOf(management) : null);
    changed |=
        tags.announce(
            ServiceTags.MANAGEMENT_PATH,
            webPort > 0 ? ActuatorPath.of(context, separatePort) : null);
    changed |= tags.announce(ServiceTags.HOST, properties.getHostname());
    changed |= tags.announce(ServiceTags.ZONE, zone());
    changed |= tags.announce(ServiceTags.UP, isUp() ? null : "0");
    return changed;
  }

  /** Returns the reported port, else the one that Boot publishes once a server listens, else 0. */
  private int listeningPort(String server, @Nullable Integer reported) {
    return reported != null
        ? reported
        : environment.getProperty("local." + server + ".port", Integer.class, 0);
  }

  private String serviceId() {
    var configured = properties.getServiceId();
    return configured != null
        ? configured
        : environment.getProperty("spring.application.name", "application");
  }

  private @Nullable String zone() {
    var configured = properties.getZone();
    return configured != null
        ? configured
        : environment.getProperty("spring.cloud.loadbalancer.zone");
  }

  private boolean isSecure() {
    var configured = properties.getSecure();
    if (configured != null) {
      return configured;
    }
    boolean hasCertificate =
        environment.containsProperty("server.ssl.bundle")
            || environment.containsProperty("server.ssl.key-store")
            || environment.containsProperty("server.ssl.certificate");
    return hasCertificate && environment.getProperty("server.ssl.enabled", Boolean.class, true);
  }

  private void update() {
    if (!setTags()) {
      return;
    }
    var node = memberlist.getIfUnique();
    if (node == null || node.status() != Memberlist.Status.RUNNING) {
      return;
    }
    try {
      node.updateNode(NO_WAIT);
    } catch (OperationTimeoutException e) {
      log.debug("Announced {}", tags.all());
    } catch (NodeMetadataException e) {
      log.warn("This application could not be announced: {}", e.getMessage());
    } catch (MemberlistException | IllegalStateException e) {
      log.debug("This application could not be announced: {}", e.getMessage());
    }
  }
}
