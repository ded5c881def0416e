package io.memberlist.spring.internal.node.tags;

import io.memberlist.Memberlist;
import io.memberlist.MemberlistException;
import io.memberlist.Node;
import io.memberlist.NodeMetadataException;
import io.memberlist.OperationTimeoutException;
import io.memberlist.spring.internal.beans.ApplicationThreads;
import io.memberlist.spring.internal.instances.ServiceTags;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.availability.ApplicationAvailabilityBean;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.core.env.Environment;

/**
 * Announces this application as an instance of a service, through the node's tags. The ports are
 * known before the node starts. Later, the tags are updated when readiness changes or the
 * properties are refreshed.
 */
public final class ServiceAnnouncement
    implements ApplicationListener<AvailabilityChangeEvent<ReadinessState>>,
        AopInfrastructureBean,
        AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.discovery");

  /**
   * A minimal timeout for tag updates. There is no need to wait, because gossip spreads an update
   * in the background.
   */
  private static final Duration NO_WAIT = Duration.ofMillis(1);

  private final AnnouncedTags tags;
  private final ObjectProvider<Memberlist> memberlist;
  private final Environment environment;
  private final ApplicationContext context;
  private final CallAddress address;
  private final NeverReady neverReady = new NeverReady();
  private final ReadinessRetry retry = new ReadinessRetry();
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
  private volatile MemberlistDiscoveryProperties properties;
  private volatile Supplier<@Nullable String> alias = () -> null;
  private volatile @Nullable ReadinessGroup group;
  private volatile boolean accepting;
  private volatile boolean outOfService;

  /** Creates an announcement that publishes the given properties in the node's tags. */
  public ServiceAnnouncement(
      MemberlistDiscoveryProperties properties,
      AnnouncedTags tags,
      ObjectProvider<Memberlist> memberlist,
      ApplicationContext context) {
    this.properties = properties;
    this.tags = tags;
    this.memberlist = memberlist;
    this.environment = context.getEnvironment();
    this.context = context;
    address = new CallAddress(context);
    tags.beforeAnnouncing(this::refreshTags);
  }

  /** Tracks the readiness of this context, ignoring events propagated from child contexts. */
  @Override
  public void onApplicationEvent(AvailabilityChangeEvent<ReadinessState> event) {
    if (event.getSource() instanceof ApplicationContext source && source != context) {
      return;
    }
    neverReady.end();
    boolean ready = event.getState() == ReadinessState.ACCEPTING_TRAFFIC;
    if (ready && ReadinessGroup.hasChecks(environment)) {
      // The readiness group reads its state from ApplicationAvailabilityBean. Forward the event,
      // because Spring may call that listener only after this one.
      context
          .getBeanProvider(ApplicationAvailabilityBean.class)
          .ifUnique(availability -> availability.onApplicationEvent(event));
    }
    follow(ready);
    startChecks();
    update();
  }

  /**
   * Records the readiness state, and creates or stops the checker of the readiness group as needed.
   * {@code group} is set before {@code accepting}, so that the instance is not announced as up
   * before the first check.
   */
  private synchronized void follow(boolean ready) {
    var running = group;
    if (!ready) {
      accepting = false;
    }
    if (!ready || !properties.isFollowReadiness() || !ReadinessGroup.hasChecks(environment)) {
      group = null;
      if (running != null) {
        running.stop();
      }
    } else if (running == null) {
      var node = runningNode();
      group =
          new ReadinessGroup(
              () -> HealthGroups.status(context, "readiness"),
              () -> properties.getReadinessInterval(),
              this::update,
              ApplicationThreads.of(context)
                  .named(node == null ? "node" : node.name(), "readiness"),
              System::nanoTime);
    }
    accepting = ready;
  }

  /**
   * Starts checking a new readiness group, and retries if no thread can be created. Until then, the
   * group counts as down.
   */
  private void startChecks() {
    var checked = group;
    if (checked != null && !checked.tryStart() && !isStarting()) {
      memberlist.ifUnique(node -> retry.schedule(node, this::startChecks));
    }
  }

  /** Announces the given properties from now on, unless their tags would exceed the size limit. */
  public void reconfigure(MemberlistDiscoveryProperties refreshed) {
    var local = runningNode();
    boolean changed;
    synchronized (this) {
      var before = properties;
      properties = refreshed;
      changed = setTags(local);
      try {
        if (changed) {
          tags.requireRoom();
        }
      } catch (NodeMetadataException e) {
        log.warn("The refreshed 'memberlist.discovery' is not announced: {}", e.getMessage());
        properties = before;
      }
      follow(accepting);
      changed |= setTags(local);
    }
    startChecks();
    tellListeners();
    if (changed) {
      memberlist.ifUnique(ServiceAnnouncement::broadcast);
    }
  }

  /** Also announces the {@code host:port} under which another registry lists this instance. */
  public void alias(Supplier<@Nullable String> hostAndPort) {
    alias = hostAndPort;
  }

  /**
   * Starts the timer that warns if an application with a service port never becomes ready, and
   * resumes the readiness checks.
   */
  public void nodeStarted(Memberlist node) {
    int port = Objects.requireNonNullElse(properties.getPort(), listeningPort("server"));
    if (properties.isFollowReadiness() && port > 0) {
      neverReady.watch(node);
    }
    startChecks(); // A restart of the node drops any scheduled retry, so try again here.
  }

  /** Stops checking the readiness group. */
  @Override
  public void close() {
    neverReady.end();
    follow(false);
  }

  /** Sets whether this instance is out of service regardless of the application's readiness. */
  public void setOutOfService(boolean out) {
    outOfService = out;
    update();
  }

  /** Returns whether this instance is announced as accepting traffic. */
  public boolean isUp() {
    if (outOfService || !properties.isFollowReadiness()) {
      return !outOfService;
    }
    boolean accepted = accepting;
    var checked = group;
    return accepted && (checked == null ? accepting : checked.isUp());
  }

  private void refreshTags() {
    setTags();
    if (isStarting()) {
      // The alias is this instance's address in another registry, such as Eureka. Read it only at
      // node startup, because that registry's beans may be slow.
      tags.announceIfRoom(ServiceTags.ALIAS, alias.get());
    }
  }

  /**
   * Returns whether the node is stopped or not yet created, as is the case when it reads its
   * metadata during startup.
   */
  private boolean isStarting() {
    try {
      var node = memberlist.getIfUnique();
      return node == null || node.status() == Memberlist.Status.STOPPED;
    } catch (BeansException _) {
      return true; // The node's bean is still being created, which counts as starting.
    }
  }

  /** Returns the local member, or null unless the node runs. */
  private @Nullable Node runningNode() {
    try {
      var node = memberlist.getIfUnique();
      return node != null && node.status() == Memberlist.Status.RUNNING ? node.localNode() : null;
    } catch (BeansException | IllegalStateException _) {
      return null; // The node's bean is being created, or the node has just stopped.
    }
  }

  /** Writes the service tags and returns whether any of them changed. */
  private boolean setTags() {
    var local = runningNode();
    synchronized (this) {
      return setTags(local);
    }
  }

  private boolean setTags(@Nullable Node local) {
    int webPort = listeningPort("server");
    int port = properties.getPort() != null ? properties.getPort() : webPort;
    boolean secure = address.isSecure(properties);
    var host = address.hostname(properties);
    if (local != null && accepting) {
      address.check(properties, port, local);
    }
    int management =
        properties.getManagementPort() != null
            ? properties.getManagementPort()
            : listeningPort("management");
    boolean separatePort = management > 0 && management != port;
    boolean changed = tags.announce(ServiceTags.PORT, port > 0 ? String.valueOf(port) : null);
    changed |= tags.announce(ServiceTags.SECURE, secure ? "1" : null);
    changed |=
        tags.announce(
            ServiceTags.MANAGEMENT_PORT, separatePort ? String.valueOf(management) : null);
    changed |=
        tags.announce(
            ServiceTags.MANAGEMENT_PATH,
            webPort > 0 ? ActuatorPath.of(context, separatePort) : null);
    int ownServer = listeningPort("management");
    boolean otherScheme =
        separatePort
            && ownServer > 0
            && ownServer != webPort
            && address.isManagementSecure() != secure;
    changed |=
        tags.announceIfRoom(
            ServiceTags.MANAGEMENT_SCHEME, !otherScheme ? null : secure ? "http" : "https");
    changed |= tags.announce(ServiceTags.HOST, host);
    if (local != null) {
      boolean own = host == null && webPort > 0;
      changed |=
          tags.announceIfRoom(
              ServiceTags.HOST, own ? address.serverAddress(properties, local) : null);
    }
    changed |= tags.announce(ServiceTags.ZONE, zone());
    changed |= tags.announce(ServiceTags.UP, isUp() ? null : "0");
    return changed;
  }

  /** Returns the port that Spring Boot publishes once the server listens, or 0. */
  private int listeningPort(String server) {
    return environment.getProperty("local." + server + ".port", Integer.class, 0);
  }

  private @Nullable String zone() {
    var configured = properties.getZone();
    return configured != null
        ? configured
        : environment.getProperty("spring.cloud.loadbalancer.zone");
  }

  /** Adds a listener that runs whenever {@link #isUp} may have changed. */
  void onChange(Runnable listener) {
    listeners.add(listener);
  }

  private void tellListeners() {
    for (var listener : listeners) {
      listener.run();
    }
  }

  private void update() {
    tellListeners();
    if (setTags()) {
      memberlist.ifUnique(ServiceAnnouncement::broadcast);
    }
  }

  /** Announces the current tags if the node runs, without waiting for them to spread. */
  public static void broadcast(Memberlist node) {
    if (node.status() != Memberlist.Status.RUNNING) {
      return;
    }
    var refusal = tryBroadcast(node);
    // A rejected update undoes the application's tag changes, so a second attempt may succeed.
    if (refusal != null) {
      log.warn(
          tryBroadcast(node) == null
              ? "The latest changes to this application's tags are undone: {}"
              : "This application could not be announced: {}",
          refusal.getMessage());
    }
  }

  private static @Nullable NodeMetadataException tryBroadcast(Memberlist node) {
    try {
      node.updateNode(NO_WAIT);
    } catch (OperationTimeoutException _) {
      log.debug("Announced this application's tags");
    } catch (NodeMetadataException e) {
      return e;
    } catch (MemberlistException | IllegalStateException e) {
      log.debug("This application could not be announced: {}", e.getMessage());
    }
    return null;
  }
}
