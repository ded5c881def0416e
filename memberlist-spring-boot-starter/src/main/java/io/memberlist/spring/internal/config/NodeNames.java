package io.memberlist.spring.internal.config;

import io.memberlist.Config;
import io.memberlist.ConfigException;
import java.util.Locale;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Chooses a default node name that is unique among the instances on one machine. On the default
 * port it is the plain host name, so a node is named like its pod.
 */
public final class NodeNames {

  private NodeNames() {}

  /**
   * Returns the host name, with the port appended unless it is the default. For port 0, a random
   * suffix is appended instead.
   */
  public static String defaultName(int bindPort) {
    return defaultName(hostName(), bindPort);
  }

  static String defaultName(String host, int bindPort) {
    if (host.isEmpty()) {
      return "node-" + randomSuffix();
    }
    return switch (bindPort) {
      case LocalPort.DEFAULT -> host;
      case 0 -> host + "-" + randomSuffix();
      default -> host + "-" + bindPort;
    };
  }

  /** Returns the core's default name, or an empty string if this machine has no host name. */
  private static String hostName() {
    try {
      return Config.lan().build().name();
    } catch (ConfigException _) {
      return "";
    }
  }

  private static String randomSuffix() {
    return String.format(Locale.ROOT, "%08x", ThreadLocalRandom.current().nextInt());
  }
}
