package io.memberlist.spring.internal.config;

import io.memberlist.Config;
import io.memberlist.ConfigException;
import java.util.Locale;
import java.util.concurrent.ThreadLocalRandom;

/**
 * The default node name, such that several instances on one machine never collide: the host name,
 * with the port appended unless that is the usual one. So a pod is called like its host.
 */
public final class NodeNames {

  private static final int DEFAULT_PORT = 7946;

  private NodeNames() {}

  /** Host name, with the port or something random if the port is not the usual one. */
  public static String defaultName(int bindPort) {
    return defaultName(hostName(), bindPort);
  }

  public static String defaultName(String host, int bindPort) {
    if (host.isEmpty()) {
      return "node-" + randomSuffix();
    }
    return switch (bindPort) {
      case DEFAULT_PORT -> host;
      case 0 -> host + "-" + randomSuffix();
      default -> host + "-" + bindPort;
    };
  }

  /** What the core calls a node by itself; empty if this machine has no name. */
  private static String hostName() {
    try {
      return Config.lan().build().name();
    } catch (ConfigException e) {
      return "";
    }
  }

  private static String randomSuffix() {
    return String.format(Locale.ROOT, "%08x", ThreadLocalRandom.current().nextInt());
  }
}
