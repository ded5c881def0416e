package io.memberlist.spring.event;

/**
 * Published when the starter or a fatal error has stopped the local node. This is the node's last
 * event until it restarts. If the context is closing, the node may still send messages on behalf of
 * the application's remaining work.
 */
public class MemberlistStoppedEvent extends MemberlistEvent {
  private static final long serialVersionUID = 1L;

  /**
   * Creates a new event.
   *
   * @param origin where and when it happened
   */
  public MemberlistStoppedEvent(EventOrigin origin) {
    super(origin);
  }
}
