package io.memberlist.spring.internal.seeds;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.spring.autoconfigure.MemberlistConnectionDetails;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.BeanUtils;
import org.springframework.boot.autoconfigure.service.connection.ConnectionDetailsFactories;
import org.springframework.boot.docker.compose.core.ConnectionPorts;
import org.springframework.boot.docker.compose.core.ImageReference;
import org.springframework.boot.docker.compose.core.RunningService;
import org.springframework.boot.docker.compose.service.connection.DockerComposeConnectionSource;
import org.springframework.core.env.Environment;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.util.ClassUtils;

/** Services of Docker Compose as seeds. */
class DockerComposeTest {

  private static final String LABEL = "org.springframework.boot.service-connection";

  /** A service that publishes these ports for UDP, and for TCP higher by the offset. */
  private record Service(
      ImageReference image, Map<String, String> labels, Set<Integer> published, int offset)
      implements RunningService {

    @Override
    public String name() {
      return "member";
    }

    @Override
    public String host() {
      return "192.0.2.7";
    }

    @Override
    public ConnectionPorts ports() {
      return new ConnectionPorts() {
        /** A Spring Boot that tells protocols apart refuses a port that has both. */
        @Override
        @SuppressWarnings("removal")
        public int get(int containerPort) {
          if (ClassUtils.hasMethod(ConnectionPorts.class, "get", int.class, String.class)) {
            throw new IllegalStateException("multiple mappings");
          }
          return get(containerPort, "tcp");
        }

        @SuppressWarnings("MissingOverride") // older Spring Boots lack it
        public int get(int containerPort, String protocol) {
          if (!published.contains(containerPort)) {
            throw new IllegalStateException("as Boot does");
          }
          return protocol.equals("tcp") ? containerPort + offset : containerPort;
        }

        @Override
        public List<Integer> getAll() {
          return List.of();
        }

        @Override
        public List<Integer> getAll(String protocol) {
          return List.of();
        }
      };
    }

    @Override
    public Map<String, String> env() {
      return Map.of();
    }
  }

  private static List<String> seeds(String image, Map<String, String> labels, Integer... published)
      throws Exception {
    return seeds(
        new Service(ImageReference.of(image), labels, Set.of(published), 40_000),
        new MockEnvironment());
  }

  /** As Boot does, by the factories that are registered. */
  private static List<String> seeds(Service service, Environment environment) throws Exception {
    var constructor =
        DockerComposeConnectionSource.class.getDeclaredConstructor(
            RunningService.class, Environment.class);
    var source = BeanUtils.instantiateClass(constructor, service, environment);
    var details =
        new ConnectionDetailsFactories(DockerComposeTest.class.getClassLoader())
            .getConnectionDetails(source, false)
            .get(MemberlistConnectionDetails.class);
    return details == null ? List.of() : ((MemberlistConnectionDetails) details).getSeeds();
  }

  @ParameterizedTest
  @ValueSource(strings = {"hashicorp/serf", "example.org:5000/tools/serf:0.10"})
  void aSerfAgentIsASeed(String image) throws Exception {
    assertThat(seeds(image, Map.of(), 7373, 7946)).containsExactly("192.0.2.7:47946");
    assertThat(seeds(image, Map.of(LABEL, "other"), 7946)).isEmpty();
  }

  /** They are there for their clients, whatever they publish. */
  @ParameterizedTest
  @ValueSource(strings = {"hashicorp/consul:1.20", "prom/alertmanager", "acme/orders"})
  void noOtherServiceIsASeed(String image) throws Exception {
    assertThat(seeds(image, Map.of(), 7946, 8301, 8500, 9093, 9094)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"acme/orders, 7946", "hashicorp/consul, 8301", "prom/alertmanager:v0.28.0, 9094"})
  void theLabelMakesAServiceASeedIfItPublishesItsGossip(String image, int port) throws Exception {
    var label = Map.of(LABEL, "memberlist");

    assertThat(seeds(image, label, 80, port)).containsExactly("192.0.2.7:" + (port + 40_000));
    assertThat(seeds(image, label, 80)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"0, , 0", "0, 7950, 7950", "1, , "})
  void theNodeTakesAFreePortIfTheServiceHasTheDefaultOneAndNoneIsSet(
      int offset, String configured, String expected) throws Exception {
    var environment = new MockEnvironment();
    if (configured != null) {
      environment.setProperty("memberlist.bind-port", configured);
    }

    seeds(
        new Service(ImageReference.of("hashicorp/serf"), Map.of(), Set.of(7946), offset),
        environment);

    assertThat(environment.getProperty("memberlist.bind-port")).isEqualTo(expected);
  }
}
