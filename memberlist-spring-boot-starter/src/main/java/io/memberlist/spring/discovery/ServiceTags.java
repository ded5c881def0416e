package io.memberlist.spring.discovery;

/** Names of the tags by which an application describes itself as an instance of a service. */
public final class ServiceTags {

  /** Name of the service. */
  public static final String APP = "boot.app";

  /** Port to call, by default the web server's; absent if there is none. */
  public static final String PORT = "boot.port";

  /** {@code 1} if the web server uses HTTPS; otherwise absent. */
  public static final String SECURE = "boot.secure";

  /** Port of the management server, if it differs from the web server's. */
  public static final String MANAGEMENT_PORT = "boot.mgmt";

  /** Path of the actuator; absent for {@code /actuator}. */
  public static final String MANAGEMENT_PATH = "boot.mgmt.path";

  /**
   * Scheme of the management server, {@code http} or {@code https}, if it differs from the web
   * server's.
   */
  public static final String MANAGEMENT_SCHEME = "boot.mgmt.scheme";

  /** The {@code host:port} under which another registry, such as Eureka, lists the instance. */
  public static final String ALIAS = "boot.alias";

  /** Host to call instead of the node's address. */
  public static final String HOST = "boot.host";

  /** {@code 0} while the application refuses traffic or is out of service, else absent. */
  public static final String UP = "boot.up";

  /** Start time of the node in epoch milliseconds, as a decimal string. */
  public static final String SINCE = "boot.since";

  /** Zone of the application. */
  public static final String ZONE = "zone";

  private ServiceTags() {}
}
