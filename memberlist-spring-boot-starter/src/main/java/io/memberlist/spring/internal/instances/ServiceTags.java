package io.memberlist.spring.internal.instances;

import io.memberlist.internal.table.NodeInfo;

/** Names of the tags by which an application describes itself as an instance of a service. */
public final class ServiceTags {

  /** Name of the service. */
  public static final String APP = "boot.app";

  /** Port to call, by default the web server's; absent if there is none. */
  public static final String PORT = "boot.port";

  /** {@code 1} if the instance is called over HTTPS; otherwise absent. */
  public static final String SECURE = "boot.secure";

  /** Port of the actuator, if it differs from {@link #PORT}. */
  public static final String MANAGEMENT_PORT = "boot.mgmt";

  /** Path of the actuator; absent for {@code /actuator}. */
  public static final String MANAGEMENT_PATH = "boot.mgmt.path";

  /**
   * Scheme of a separate management server, {@code http} or {@code https}, if it differs from the
   * scheme of {@link #PORT}.
   */
  public static final String MANAGEMENT_SCHEME = "boot.mgmt.scheme";

  /** The {@code host:port} under which another registry, such as Eureka, lists the instance. */
  public static final String ALIAS = "boot.alias";

  /** Host to call instead of the node's address. */
  public static final String HOST = "boot.host";

  /** {@code 0} while the application is out of service or (by default) not ready, else absent. */
  public static final String UP = "boot.up";

  /** Start time of the node in epoch milliseconds, as a decimal string. */
  public static final String SINCE = "boot.since";

  /** A random text that changes with each start of the node, and at no other time. */
  public static final String LIFE = NodeInfo.LIFE_TAG;

  /** {@code 1} if the application lists caches that it shares with others; otherwise absent. */
  public static final String CACHES = "boot.caches";

  /** Zone of the application. */
  public static final String ZONE = "zone";

  private ServiceTags() {}
}
