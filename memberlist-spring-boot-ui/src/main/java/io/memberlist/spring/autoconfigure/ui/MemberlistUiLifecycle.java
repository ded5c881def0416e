package io.memberlist.spring.autoconfigure.ui;

import static java.util.stream.Collectors.joining;

import io.memberlist.spring.ui.UiHub;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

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
  private final String path;
  private volatile boolean running;

  MemberlistUiLifecycle(UiHub hub, String path) {
    this.hub = hub;
    this.path = path;
  }

  @Override
  public void start() {
    hub.accept(true);
    running = true;
  }

  @Override
  public void onApplicationEvent(ApplicationReadyEvent event) {
    var context = event.getApplicationContext();
    if (context.getEnvironment().containsProperty("local.server.port")) {
      log.info(
          "Live page (no access control of its own): {}",
          address(context.getEnvironment(), context.containsBean("servletContext"), path));
      if (ClassUtils.isPresent(ENDPOINT_PATHS, getClass().getClassLoader()) && isHidden(context)) {
        log.warn(
            "The actuator's endpoint hides the live page, because it also answers at {}/. Set"
                + " memberlist.ui.path to another path, such as /cluster.",
            path);
      }
    }
  }

  /** The endpoint takes every path below its own, and is asked before the page's routes. */
  private boolean isHidden(ApplicationContext context) {
    var environment = context.getEnvironment();
    var port = environment.getRequiredProperty("local.server.port");
    var endpoints = context.getBeanProvider(PathMappedEndpoints.class).getIfUnique();
    var endpoint = endpoints == null ? null : endpoints.getPath(EndpointId.of("memberlist"));
    return endpoint != null
        && (path + "/").startsWith(endpoint + "/")
        && port.equals(environment.getProperty("local.management.port"));
  }

  static String address(Environment environment, boolean servlet, String path) {
    boolean secure =
        environment.getProperty("server.ssl.enabled", Boolean.class, true)
            && Stream.of("bundle", "key-store", "certificate")
                .map(source -> environment.getProperty("server.ssl." + source))
                .anyMatch(StringUtils::hasText);
    var prefixes =
        servlet
            ? Stream.of("server.servlet.context-path", "spring.mvc.servlet.path")
            : Stream.of("spring.webflux.base-path");
    var fullPath =
        prefixes
            .map(prefix -> environment.getProperty(prefix, "").strip())
            .collect(joining("/", "/", path + "/"));
    return "%s://localhost:%s%s"
        .formatted(
            secure ? "https" : "http",
            environment.getProperty("local.server.port"),
            fullPath.replaceAll("/+", "/"));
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
