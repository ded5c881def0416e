package io.memberlist.spring.internal.discovery;

import io.memberlist.spring.internal.node.tags.ServiceAnnouncement;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.cloud.client.discovery.event.HeartbeatEvent;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.cloud.client.serviceregistry.ServiceRegistry;
import org.springframework.context.ApplicationListener;

/**
 * Keeps this instance's out-of-service status the same in the cluster and in another registry, such
 * as Eureka, that the application also registers with.
 */
final class OtherRegistry implements ApplicationListener<HeartbeatEvent>, AopInfrastructureBean {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.discovery");

  /** The statuses in which an instance gets no calls. The last two are Eureka's. */
  private static final Set<String> OUT = Set.of("OUT_OF_SERVICE", "DOWN", "STARTING");

  private final BeanFactory beans;
  private final ServiceAnnouncement announcement;
  private long changes;

  /**
   * Creates the listener, and has the node announce the address under which the other registry
   * lists this instance.
   */
  OtherRegistry(BeanFactory beans, ServiceAnnouncement announcement) {
    this.beans = beans;
    this.announcement = announcement;
    announcement.alias(this::address);
  }

  private @Nullable Registration registration() {
    var registration = beans.getBeanProvider(Registration.class).getIfUnique();
    return registration instanceof MemberlistRegistration ? null : registration;
  }

  @SuppressWarnings("unchecked") // Spring Cloud's endpoint pairs the two beans in the same way
  private @Nullable ServiceRegistry<Registration> registry() {
    var registry = beans.getBeanProvider(ServiceRegistry.class).getIfUnique();
    return registry instanceof MemberlistServiceRegistry ? null : registry;
  }

  private @Nullable String address() {
    try {
      var registration = registration();
      return registration == null ? null : registration.getHost() + ":" + registration.getPort();
    } catch (RuntimeException e) {
      log.debug("The other registry did not tell this instance's address: {}", e.toString());
      return null;
    }
  }

  /** Sets the status in the other registry. */
  void setOutOfService(boolean out) {
    var registry = registry();
    var registration = registration();
    if (registry != null && registration != null) {
      registry.setStatus(registration, out ? "OUT_OF_SERVICE" : "UP");
    }
  }

  /** Announces a status that the application has set in the other registry. */
  synchronized void statusSet(String status) {
    changes++;
    announcement.setOutOfService(OUT.contains(status.toUpperCase(Locale.ROOT)));
  }

  /**
   * Reads this instance's status from the other registry on each of its heartbeats, because an
   * operator can also change the status on that registry's server.
   */
  @Override
  public void onApplicationEvent(HeartbeatEvent event) {
    if (event.getSource() instanceof Heartbeats) {
      return;
    }
    try {
      long before = changes();
      follow(status(), before);
    } catch (RuntimeException e) {
      log.debug("The other registry did not tell this instance's status: {}", e.toString());
    }
  }

  private synchronized long changes() {
    return changes;
  }

  /**
   * Announces a status read from the other registry, unless the application has set one since the
   * read began.
   */
  private synchronized void follow(@Nullable Object status, long changesBefore) {
    if (status instanceof String text && changes == changesBefore) {
      statusSet(text);
    }
  }

  /**
   * Returns this instance's status in the other registry. For Eureka that is the overridden status,
   * which operators set; its ordinary status lags behind the cluster's.
   */
  private @Nullable Object status() {
    var registry = registry();
    var registration = registration();
    Object status =
        registry == null || registration == null ? null : registry.getStatus(registration);
    return status instanceof Map<?, ?> both ? both.get("overriddenStatus") : status;
  }
}
