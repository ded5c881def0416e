package io.memberlist.spring.internal.seeds;

import io.memberlist.spring.autoconfigure.MemberlistConnectionDetails;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.docker.compose.core.ConnectionPorts;
import org.springframework.boot.docker.compose.core.RunningService;
import org.springframework.boot.docker.compose.service.connection.DockerComposeConnectionDetailsFactory;
import org.springframework.boot.docker.compose.service.connection.DockerComposeConnectionSource;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Uses a Docker Compose service as a seed if it is a Serf agent or has the label {@code
 * org.springframework.boot.service-connection=memberlist}. Consul and Alertmanager need the label,
 * because they usually run for another purpose. The service must publish its gossip port under the
 * same number for TCP and UDP, and advertise the host's address.
 */
final class MemberlistDockerComposeConnectionDetailsFactory
    extends DockerComposeConnectionDetailsFactory<MemberlistConnectionDetails> {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.join");
  private static final String LABEL = "org.springframework.boot.service-connection";
  private static final String BIND_PORT = "memberlist.bind-port";

  MemberlistDockerComposeConnectionDetailsFactory() {
    super(source -> isMember(source.getRunningService()));
  }

  private static boolean isMember(RunningService service) {
    var label = service.labels().get(LABEL);
    return label == null
        ? KnownImages.joinsByDefault(service.image().getName())
        : label.equals(KnownImages.CONNECTION);
  }

  /**
   * Returns null if the service does not publish its gossip port, so that the application's own
   * seeds apply.
   */
  @Override
  protected @Nullable MemberlistConnectionDetails getDockerComposeConnectionDetails(
      DockerComposeConnectionSource source) {
    var service = source.getRunningService();
    int port = KnownImages.port(service.image().getName());
    try {
      int published = tcpPort(service.ports(), port);
      if (published == KnownImages.DEFAULT_PORT) {
        takeFreePort(service, source.getEnvironment());
      }
      return new Details(service, published);
    } catch (IllegalStateException _) {
      log.warn(
          "Docker Compose service {} is not used as a seed because it does not publish its port"
              + " {}: add \"{}:{}\" and \"{}:{}/udp\" to its 'ports'",
          service.name(),
          port,
          port,
          port,
          port,
          port);
      return null;
    }
  }

  /**
   * Returns the published TCP port. Uses reflection, because newer versions of Spring Boot, such as
   * 4.2.1, reject {@code get} for a port that is published for both TCP and UDP, as a gossip port
   * is, and earlier versions lack {@code getTcp}.
   */
  private static int tcpPort(ConnectionPorts ports, int port) {
    var method =
        Objects.requireNonNullElseGet(
            ClassUtils.getMethodIfAvailable(ConnectionPorts.class, "getTcp", int.class),
            () -> ClassUtils.getMethod(ConnectionPorts.class, "get", int.class));
    return (int) Objects.requireNonNull(ReflectionUtils.invokeMethod(method, ports, port));
  }

  /**
   * Makes the node pick a free port unless one is configured, because the container occupies the
   * default port on this machine.
   */
  private static void takeFreePort(RunningService service, Environment environment) {
    if (environment instanceof ConfigurableEnvironment configurable
        && !Binder.get(environment).bind(BIND_PORT, String.class).isBound()) {
      configurable
          .getPropertySources()
          .addLast(new MapPropertySource("memberlistDockerCompose", Map.of(BIND_PORT, 0)));
      log.info(
          "Docker Compose service {} publishes port {}, so this instance uses a free port. Set {}"
              + " to choose one",
          service.name(),
          KnownImages.DEFAULT_PORT,
          BIND_PORT);
    }
  }

  /** Provides the service's mapped TCP port as the seed. */
  private static final class Details extends DockerComposeConnectionDetails
      implements MemberlistConnectionDetails {

    private final List<String> seeds;

    Details(RunningService service, int published) {
      super(service);
      seeds = KnownImages.seeds(service.host(), published);
    }

    @Override
    public List<String> getSeeds() {
      return seeds;
    }
  }
}
