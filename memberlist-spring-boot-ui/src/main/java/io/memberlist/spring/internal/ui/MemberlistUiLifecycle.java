package io.memberlist.spring.internal.ui;

import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;
import org.springframework.util.ClassUtils;

/**
 * Closes the open pages before the web server's graceful shutdown, which would wait for their
 * streams. After startup it logs the page's URL, and warns if the actuator has taken it.
 */
final class MemberlistUiLifecycle
    implements SmartLifecycle, ApplicationListener<ApplicationReadyEvent>, AopInfrastructureBean {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.ui");
  private static final String ENDPOINT_PATHS =
      "org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints";

  private final UiHub hub;
  private final PageLocation location;
  private volatile boolean running;

  MemberlistUiLifecycle(UiHub hub, PageLocation location) {
    this.hub = hub;
    this.location = location;
  }

  @Override
  public void start() {
    hub.accept(true);
    running = true;
  }

  @Override
  public void onApplicationEvent(ApplicationReadyEvent event) {
    var context = event.getApplicationContext();
    if (location.port(context.getEnvironment()) != null) {
      log.info(
          "Live page (no access control of its own): {}",
          location.url(context.getEnvironment(), context.containsBean("servletContext")));
      if (ClassUtils.isPresent(ENDPOINT_PATHS, getClass().getClassLoader()) && isHidden(context)) {
        log.warn(
            "The actuator's endpoint hides the live page, because it also answers at {}/. Set"
                + " memberlist.ui.path to another path, such as /cluster.",
            location.path());
      }
    }
  }

  /** The endpoint takes every path below its own, and is asked before the page's routes. */
  private boolean isHidden(ApplicationContext context) {
    var environment = context.getEnvironment();
    var endpoints = context.getBeanProvider(PathMappedEndpoints.class).getIfUnique();
    var endpoint = endpoints == null ? null : endpoints.getPath(EndpointId.of("memberlist"));
    return endpoint != null
        && (location.path() + "/").startsWith(endpoint + "/")
        && Objects.equals(
            location.port(environment), environment.getProperty("local.management.port"));
  }

  @Override
  public void stop() {
    running = false;
    hub.stop();
  }

  @Override
  public boolean isRunning() {
    return running;
  }

  /** The page starts after the node, and stops before the node leaves. */
  @Override
  public int getPhase() {
    return DEFAULT_PHASE - 256;
  }
}
