package io.memberlist.spring.autoconfigure.docker;

import java.util.List;
import java.util.Map;

/** Images of programs whose gossip a node can take part in, and the ports of that gossip. */
final class KnownImages {

  /** What makes any container a member: the value of a label, the name of a connection. */
  static final String CONNECTION = "memberlist";

  /** The program that does nothing but gossip: whoever runs it wants it joined. */
  private static final String SERF = "/serf";

  private static final int DEFAULT_PORT = 7946;

  /** By the end of an image's name, for their owners vary. */
  private static final Map<String, Integer> PORTS =
      Map.of(SERF, DEFAULT_PORT, "/consul", 8301, "prom/alertmanager", 9094);

  private KnownImages() {}

  /** Whether an image without tag, such as {@code hashicorp/serf}, is one of them. */
  static boolean contains(String name) {
    return PORTS.keySet().stream().anyMatch(name::endsWith);
  }

  /** Whether an image without tag is for gossip alone, unlike a registry or a monitoring system. */
  static boolean joinsByDefault(String name) {
    return name.endsWith(SERF);
  }

  /** The TCP port of an image without tag, inside its container. */
  static int port(String name) {
    var known = PORTS.keySet().stream().filter(name::endsWith).findFirst();
    return known.map(PORTS::get).orElse(DEFAULT_PORT);
  }

  /** A published port as a seed. */
  static List<String> seeds(String host, int published) {
    var bracketed = host.contains(":") ? "[" + host + "]" : host;
    return List.of(bracketed + ":" + published);
  }
}
