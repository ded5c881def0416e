package io.memberlist.spring.event;

/**
 * Published when a fatal error stops the local node. The node is restarted unless {@code
 * memberlist.restart} is false.
 */
public class MemberlistFailedEvent extends MemberlistStoppedEvent {
  private static final long serialVersionUID = 1L;

  private final Throwable cause;

  /**
   * Creates a new event.
   *
   * @param origin where and when it happened
   * @param cause the error that stopped the node
   */
  public MemberlistFailedEvent(EventOrigin origin, Throwable cause) {
    super(origin);
    this.cause = cause;
  }

  /** Returns the error that stopped the node. */
  public Throwable getCause() {
    return cause;
  }
}
