package io.memberlist.spring.event;

/**
 * Published when the node has exhausted its join attempts and gives up, unless it is the first
 * member of its cluster.
 */
public class JoinAbandonedEvent extends MemberlistEvent {
  private static final long serialVersionUID = 1L;

  private final int attempt;

  /**
   * Creates a new event.
   *
   * @param origin where and when it happened
   * @param attempt the number of the last attempt
   */
  public JoinAbandonedEvent(EventOrigin origin, int attempt) {
    super(origin);
    this.attempt = attempt;
  }

  /** Returns the number of the last attempt. */
  public int getAttempt() {
    return attempt;
  }

  @Override
  public String toString() {
    return "JoinAbandonedEvent[attempt=" + attempt + "]";
  }
}
