package io.memberlist.spring.internal.ui;

import static java.util.stream.Collectors.joining;

import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/**
 * Where the live page is served. It shows the same facts as the endpoint, so it follows the
 * actuator to a port of its own.
 *
 * @param path the page's path without a trailing slash, so the root is empty
 * @param onManagementPort whether the actuator's web server has the page, instead of the
 *     application's
 * @param besideActuator whether one web server has both the page and the actuator
 */
record PageLocation(String path, boolean onManagementPort, boolean besideActuator) {

  /**
   * The prefix that keeps the page on the application's port, as for Spring Boot's health groups.
   */
  private static final String SERVER = "server:";

  /** Parses the value of {@code memberlist.ui.path}. */
  static PageLocation of(String value, boolean hasManagementPort) {
    boolean onServer = value.startsWith(SERVER);
    var path = onServer ? value.substring(SERVER.length()) : value;
    if (!path.startsWith("/") || path.chars().anyMatch(c -> "*{}?# ".indexOf(c) >= 0)) {
      throw new InvalidConfigurationPropertyValueException(
          "memberlist.ui.path",
          value,
          "It must begin with / or server:/ and must not contain wildcards or variables.");
    }
    return new PageLocation(
        path.endsWith("/") ? path.substring(0, path.length() - 1) : path,
        hasManagementPort && !onServer,
        !hasManagementPort || !onServer);
  }

  /** Returns the endpoint's URL relative to the page, or null if another web server has it. */
  @Nullable String linkTo(EndpointLocation endpoint) {
    return besideActuator ? "." + path.replaceAll("/[^/]+", "/..") + endpoint.path() : null;
  }

  /** Returns the port of the page's web server, or null if that server does not listen. */
  @Nullable String port(Environment environment) {
    return environment.getProperty(
        onManagementPort ? "local.management.port" : "local.server.port");
  }

  /** Returns the URL at which this machine can open the page. */
  String url(Environment environment, boolean servlet) {
    Stream<String> prefixes;
    if (onManagementPort) {
      prefixes = Stream.of("management.server.base-path");
    } else if (servlet) {
      prefixes = Stream.of("server.servlet.context-path", "spring.mvc.servlet.path");
    } else {
      prefixes = Stream.of("spring.webflux.base-path");
    }
    var fullPath =
        prefixes
            .map(prefix -> environment.getProperty(prefix, "").strip())
            .collect(joining("/", "/", path + "/"));
    return "%s://localhost:%s%s"
        .formatted(
            isSecure(environment) ? "https" : "http",
            port(environment),
            fullPath.replaceAll("/+", "/"));
  }

  /** The actuator's server has the application's SSL settings, unless it has any of its own. */
  private boolean isSecure(Environment environment) {
    boolean own =
        onManagementPort
            && Binder.get(environment)
                .bind("management.server.ssl", Bindable.mapOf(String.class, Object.class))
                .isBound();
    var ssl = own ? "management.server.ssl." : "server.ssl.";
    return environment.getProperty(ssl + "enabled", Boolean.class, true)
        && Stream.of("bundle", "key-store", "certificate")
            .map(source -> environment.getProperty(ssl + source))
            .anyMatch(StringUtils::hasText);
  }
}
