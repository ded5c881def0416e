package io.memberlist.spring.internal.seeds;

import io.memberlist.spring.autoconfigure.MemberlistConnectionDetails;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.testcontainers.service.connection.ContainerConnectionDetailsFactory;
import org.springframework.boot.testcontainers.service.connection.ContainerConnectionSource;
import org.springframework.util.ReflectionUtils;
import org.testcontainers.containers.Container;
import org.testcontainers.utility.DockerImageName;

/**
 * Uses a container annotated with {@code @ServiceConnection} as a seed. It must have a known image
 * or the connection name {@code memberlist}. A container from a {@code @Bean} method needs an
 * explicit name, because Spring Boot does not create it to find out its image. Testcontainers
 * publishes only TCP ports, so UDP works only where the container's own address is reachable.
 */
final class MemberlistContainerConnectionDetailsFactory
    extends ContainerConnectionDetailsFactory<Container<?>, MemberlistConnectionDetails> {

  MemberlistContainerConnectionDetailsFactory() {
    super(ANY_CONNECTION_NAME);
  }

  @Override
  protected boolean sourceAccepts(
      ContainerConnectionSource<Container<?>> source, Class<?> container, Class<?> details) {
    if (source.accepts(KnownImages.CONNECTION, container, details)) {
      return true;
    }
    var name = name(source);
    return name != null && KnownImages.contains(name) && source.accepts(name, container, details);
  }

  /**
   * Returns the connection name, which defaults to the image without registry and tag. It is read
   * by reflection because {@code ContainerConnectionSource} can only compare whole names, whereas
   * known images are matched by suffix.
   */
  private static @Nullable String name(ContainerConnectionSource<?> source) {
    var getter = ReflectionUtils.findMethod(ContainerConnectionSource.class, "getConnectionName");
    if (getter == null) {
      return null;
    }
    ReflectionUtils.makeAccessible(getter);
    return (String) ReflectionUtils.invokeMethod(getter, source);
  }

  @Override
  protected MemberlistConnectionDetails getContainerConnectionDetails(
      ContainerConnectionSource<Container<?>> source) {
    return new Details(source);
  }

  /**
   * Provides the container's mapped TCP port. The result is cached, because looking it up starts
   * the container, which a test may have stopped on purpose.
   */
  private static final class Details extends ContainerConnectionDetails<Container<?>>
      implements MemberlistConnectionDetails {

    private volatile @Nullable List<String> seeds;

    Details(ContainerConnectionSource<Container<?>> source) {
      super(source);
    }

    @Override
    public List<String> getSeeds() {
      var known = seeds;
      if (known == null) {
        known = seeds(getContainer());
        seeds = known;
      }
      return known;
    }

    private static List<String> seeds(Container<?> container) {
      var image = DockerImageName.parse(container.getDockerImageName()).getRepository();
      return KnownImages.seeds(container.getHost(), published(container, KnownImages.port(image)));
    }

    private static int published(Container<?> container, int port) {
      try {
        return container.getMappedPort(port);
      } catch (IllegalArgumentException e) {
        throw new IllegalStateException(
            "The container '%s' does not publish its gossip port %s: add withExposedPorts(%s)"
                .formatted(container.getDockerImageName(), port, port),
            e);
      }
    }
  }
}
