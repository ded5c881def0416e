package io.memberlist.spring.internal.node.tags;

import io.memberlist.Node;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/**
 * Works out the name and address by which others call this application. It logs each
 * misconfiguration that it finds once, with the property to change.
 */
final class CallAddress {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.discovery");

  private static final String DISCOVERY_CLIENT =
      "org.springframework.cloud.client.discovery.DiscoveryClient";
  private static final Pattern IPV4 = Pattern.compile("\\d+\\.\\d+\\.\\d+\\.\\d+");
  private static final Set<String> WILDCARDS = Set.of("0.0.0.0", "::", "[::]");

  private final ApplicationContext context;
  private final Environment environment;
  private final Set<String> said = ConcurrentHashMap.newKeySet();

  /** Reads the environment of the given context. */
  CallAddress(ApplicationContext context) {
    this.context = context;
    this.environment = context.getEnvironment();
  }

  /** Returns the configured host name, or null if there is none that a URL can hold. */
  @Nullable String hostname(MemberlistDiscoveryProperties properties) {
    var configured = properties.getHostname();
    if (configured == null || configured.isBlank()) {
      return null;
    }
    if (isHost(configured) && !WILDCARDS.contains(configured)) {
      return configured;
    }
    warn(
        "'memberlist.discovery.hostname' is '%s', which cannot be called, so this node's IP address"
            + " is announced instead. Use an IP address, or a name of letters, digits, hyphens and"
            + " dots; a port belongs in 'memberlist.discovery.port'.",
        configured);
    return null;
  }

  private static boolean isHost(String text) {
    try {
      var host = new URI("http", null, text, 1, null, null, null).getHost();
      return text.equals(host) || ("[" + text + "]").equals(host);
    } catch (URISyntaxException _) {
      return false;
    }
  }

  /**
   * Returns {@code server.address} if callers must use it instead of the node's address, otherwise
   * null. If a discovery port or an advertised address is configured, this assumes that a proxy or
   * NAT forwards calls to the web server.
   */
  @Nullable String serverAddress(MemberlistDiscoveryProperties properties, Node local) {
    var configured = environment.getProperty("server.address", "");
    var server = literal(configured);
    var own = local.address().getAddress();
    if (server == null
        || server.isAnyLocalAddress()
        || server.equals(own)
        || properties.getPort() != null) {
      return null;
    }
    boolean forwarded =
        !own.isLoopbackAddress()
            && StringUtils.hasText(environment.getProperty("memberlist.advertise-addr"));
    if (forwarded || (server.isLoopbackAddress() && !own.isLoopbackAddress())) {
      warnOrInform(
          "The web server listens only on 'server.address' %s, but calls by name would go to %s."
              + " If this application gets such calls and nothing forwards them, remove"
              + " 'server.address' or set 'memberlist.discovery.hostname'.",
          configured, local.host());
      return null;
    }
    return server.getHostAddress();
  }

  /** Parses an IP address or {@code localhost}. Returns null otherwise, to avoid a DNS lookup. */
  private static @Nullable InetAddress literal(String text) {
    if (text.equalsIgnoreCase("localhost")) {
      return InetAddress.getLoopbackAddress();
    }
    try {
      return isHost(text) && (text.contains(":") || IPV4.matcher(text).matches())
          ? InetAddress.ofLiteral(text)
          : null;
    } catch (IllegalArgumentException _) {
      return null;
    }
  }

  /** Returns whether the application is called over HTTPS. */
  boolean isSecure(MemberlistDiscoveryProperties properties) {
    var configured = properties.getSecure();
    return configured != null ? configured : hasCertificate("server") && isSslEnabled("server");
  }

  /**
   * Returns whether the actuator's own server has HTTPS. By default it does if the main server
   * does.
   */
  boolean isManagementSecure() {
    return isSslEnabled("management.server")
        && (hasCertificate("management.server")
            || (hasCertificate("server") && isSslEnabled("server")));
  }

  private boolean hasCertificate(String server) {
    return environment.containsProperty(server + ".ssl.bundle")
        || environment.containsProperty(server + ".ssl.key-store")
        || environment.containsProperty(server + ".ssl.certificate");
  }

  private boolean isSslEnabled(String server) {
    return environment.getProperty(server + ".ssl.enabled", Boolean.class, true);
  }

  /** Logs settings that keep others from calling this application. An unknown port is 0. */
  void check(MemberlistDiscoveryProperties properties, int port, Node local) {
    if (port == 0 && isInServletContainer()) {
      warnOrInform(
          "This application cannot be called by name, or discovered by Prometheus or Spring Boot"
              + " Admin, because the port of its servlet container is unknown. If it needs any of"
              + " these, set '%s'.",
          "memberlist.discovery.port");
    }
    if (port <= 0) {
      return;
    }
    var name = Identity.in(context).application();
    if (!isHost(name)) {
      warnOrInform(
          "The service name '%s' cannot be the host of a URL, so most clients cannot call it. If"
              + " it needs calls by name, set 'memberlist.discovery.service-id' to a name of"
              + " letters, digits and hyphens. Stop all instances for that change, because a"
              + " rolling restart would run them as two applications, and every job twice.",
          name);
    }
    var host = hostname(properties);
    var address = host == null ? null : literal(host);
    if (address != null
        && address.isLoopbackAddress()
        && !local.address().getAddress().isLoopbackAddress()) {
      warn(
          "'memberlist.discovery.hostname' is '%s', so only this machine can call this application."
              + " Remove it to announce %s.",
          String.valueOf(host), local.host());
    }
  }

  /** Returns whether the application runs in a servlet container, as opposed to a mock of one. */
  private boolean isInServletContainer() {
    return context.containsBean("servletContext")
        && !context.getBean("servletContext").getClass().getSimpleName().contains("Mock");
  }

  /**
   * Logs a warning if the application has Spring Cloud. Otherwise logs at INFO, because
   * applications without it are rarely called by name.
   */
  private void warnOrInform(String format, Object... arguments) {
    boolean cloud = ClassUtils.isPresent(DISCOVERY_CLIENT, context.getClassLoader());
    logOnce(cloud ? log::warn : log::info, format, arguments);
  }

  private void warn(String format, Object... arguments) {
    logOnce(log::warn, format, arguments);
  }

  @SuppressWarnings("AnnotateFormatMethod") // @FormatMethod is not on the class path.
  private void logOnce(Consumer<String> level, String format, Object... arguments) {
    var line = format.formatted(arguments);
    if (said.add(line)) {
      level.accept(line);
    }
  }
}
