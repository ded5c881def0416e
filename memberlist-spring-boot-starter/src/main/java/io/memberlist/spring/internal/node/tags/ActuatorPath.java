package io.memberlist.spring.internal.node.tags;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContext;
import org.springframework.util.ClassUtils;
import org.springframework.web.context.WebApplicationContext;

/** Determines the actuator's path, for clients that would otherwise assume {@code /actuator}. */
final class ActuatorPath {

  private static final String DEFAULT_PATH = "/actuator";

  private ActuatorPath() {}

  /**
   * Returns the context path and base path, or null if together they are {@code /actuator} or there
   * is no actuator.
   *
   * @param context the context of a web application
   * @param separatePort whether the actuator has a web server of its own
   */
  static @Nullable String of(ApplicationContext context, boolean separatePort) {
    if (!ClassUtils.isPresent(
        "org.springframework.boot.actuate.endpoint.web.WebEndpointResponse",
        context.getClassLoader())) {
      return null;
    }
    var parts =
        separatePort
            ? List.of("management.server.base-path")
            : context instanceof WebApplicationContext
                ? List.of("server.servlet.context-path", "spring.mvc.servlet.path")
                : List.of("spring.webflux.base-path");
    var environment = context.getEnvironment();
    var path = "";
    for (var name : parts) {
      path += stripTrailingSlash(environment.getProperty(name, ""));
    }
    path +=
        stripTrailingSlash(
            environment.getProperty("management.endpoints.web.base-path", DEFAULT_PATH));
    return path.equals(DEFAULT_PATH) ? null : path.isEmpty() ? "/" : path;
  }

  private static String stripTrailingSlash(String path) {
    return path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
  }
}
