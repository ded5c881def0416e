package io.memberlist.spring.internal.lifecycle;

/**
 * Where the beans of the starter stand among those of Boot. Starting is ascending, stopping
 * descending. The numbers are relative to constants of the web server module, which need not be
 * there.
 *
 * <p>None of these beans may depend on another one, and {@code Memberlist} itself has no lifecycle:
 * Spring starts a bean after those that it depends on and stops it before them, whatever the phases
 * say. What they share is in plain beans.
 */
public final class Phases {

  private static final int DEFAULT = Integer.MAX_VALUE;
  private static final int GRACEFUL_SHUTDOWN = DEFAULT - 1024;
  private static final int WEB_SERVER = DEFAULT - 2048;

  /** Starts after the web server, whose port is then known; leaves before requests are refused. */
  public static final int LIFECYCLE = GRACEFUL_SHUTDOWN + 512;

  /** Sockets close after the web server has stopped. */
  public static final int SHUTDOWN = WEB_SERVER - 512;

  /** Delivers from before the node starts until after it has stopped. */
  public static final int EVENTS = WEB_SERVER - 1024;

  private Phases() {}
}
