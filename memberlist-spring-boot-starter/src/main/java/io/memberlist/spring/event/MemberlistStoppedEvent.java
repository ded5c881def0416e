package io.memberlist.spring.event;

/** Published when the local node has shut down. This is its last event until it restarts. */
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
