package io.memberlist.spring.internal.seeds;

import java.util.List;
import java.util.Map;

/** The container images whose clusters a node can join, and their gossip ports. */
final class KnownImages {

  /**
   * Marks a container of any image as a member, when used as its Docker Compose service-connection
   * label or its {@code @ServiceConnection} name.
   */
  static final String CONNECTION = "memberlist";

  /** The suffix of Serf's image. */
  private static final String SERF = "/serf";

  static final int DEFAULT_PORT = 7946;

  /**
   * Gossip ports by image name suffix. Suffixes are used because an image may have several
   * publishers.
   */
  private static final Map<String, Integer> PORTS =
      Map.of(SERF, DEFAULT_PORT, "/consul", 8301, "prom/alertmanager", 9094);

  private KnownImages() {}

  /** Returns whether an untagged image name, such as {@code hashicorp/serf}, is known. */
  static boolean contains(String name) {
    return PORTS.keySet().stream().anyMatch(name::endsWith);
  }

  /**
   * Returns whether a container of the image is used as a seed even without a label. Only Serf is,
   * because the other images usually run for another purpose.
   */
  static boolean joinsByDefault(String name) {
    return name.endsWith(SERF);
  }

  /** Returns the gossip port inside a container of the image. */
  static int port(String name) {
    var known = PORTS.keySet().stream().filter(name::endsWith).findFirst();
    return known.map(PORTS::get).orElse(DEFAULT_PORT);
  }

  /** Returns a list with the single seed {@code host:port}. */
  static List<String> seeds(String host, int published) {
    var bracketed = host.contains(":") ? "[" + host + "]" : host;
    return List.of(bracketed + ":" + published);
  }
}
