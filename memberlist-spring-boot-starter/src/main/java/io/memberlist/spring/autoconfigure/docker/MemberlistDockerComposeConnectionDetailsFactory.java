package io.memberlist.spring.autoconfigure.docker;

import io.memberlist.spring.autoconfigure.MemberlistConnectionDetails;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.docker.compose.core.RunningService;
import org.springframework.boot.docker.compose.service.connection.DockerComposeConnectionDetailsFactory;
import org.springframework.boot.docker.compose.service.connection.DockerComposeConnectionSource;

/**
 * Uses a Docker Compose service as a seed if it is a Serf agent or has the label {@code
 * org.springframework.boot.service-connection=memberlist}. Consul and Alertmanager need the label,
 * because they usually run for another purpose. The service must publish its UDP port under the
 * same number and advertise the host's address.
 */
final class MemberlistDockerComposeConnectionDetailsFactory
    extends DockerComposeConnectionDetailsFactory<MemberlistConnectionDetails> {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.join");
  private static final String LABEL = "org.springframework.boot.service-connection";

  MemberlistDockerComposeConnectionDetailsFactory() {
    super(source -> isMember(source.getRunningService()));
  }

  private static boolean isMember(RunningService service) {
    var label = service.labels().get(LABEL);
    return label == null
        ? KnownImages.joinsByDefault(service.image().getName())
        : label.equals(KnownImages.CONNECTION);
  }

  /** Returns null if the service is unreachable, so that the application's own seeds apply. */
  @Override
  protected @Nullable MemberlistConnectionDetails getDockerComposeConnectionDetails(
      DockerComposeConnectionSource source) {
    var service = source.getRunningService();
    int port = KnownImages.port(service.image().getName());
    try {
      return new Details(service, service.ports().get(port));
    } catch (IllegalStateException e) {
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
