package io.memberlist.spring.event;

/**
 * Published when the local node has stopped. This is its last event until it restarts. If the
 * context is closing, the node may still send messages on behalf of the application's remaining
 * work.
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
