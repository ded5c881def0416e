package io.memberlist.spring.internal.node.access;

/**
 * The lifecycle phases of the starter's beans. They are relative to those of Boot's web server,
 * whose constants are copied because that module is optional.
 *
 * <p>These beans must not depend on one another, and {@code Memberlist} itself is not a lifecycle
 * bean, because Spring orders dependent beans by their dependencies instead of their phases. The
 * lifecycle beans share state through plain beans instead.
 */
public final class Phases {

  private static final int DEFAULT = Integer.MAX_VALUE;
  private static final int GRACEFUL_SHUTDOWN = DEFAULT - 1024;
  private static final int WEB_SERVER = DEFAULT - 2048;

  /**
   * The node starts once the web server's port is known, and leaves before requests are refused.
   */
  public static final int LIFECYCLE = GRACEFUL_SHUTDOWN + 512;

  /**
   * The node stops after the web server has stopped and STOMP sessions have ended. If the context
   * is closing, this phase instead waits for event delegates and message handlers and queues the
   * final event. The node then stops later.
   */
  public static final int SHUTDOWN = WEB_SERVER - 512;

  /** Event delivery starts before the node does, and stops after the {@link #SHUTDOWN} phase. */
  public static final int EVENTS = WEB_SERVER - 1024;

  /** The last phase to stop. A closing context then destroys its beans, and finally the node. */
  public static final int LAST = Integer.MIN_VALUE;

  private Phases() {}
}
