package io.memberlist.spring.event;

/**
 * Published when the starter's attempt to join the cluster succeeds, or an automatic rejoin does. A
 * direct call of {@code Memberlist.join} does not publish it.
 */
public class JoinSucceededEvent extends MemberlistEvent {
  private static final long serialVersionUID = 1L;

  private final int contacted;
  private final int attempt;
  private final boolean rejoin;

  /**
   * Creates a new event.
   *
   * @param origin where and when it happened
   * @param contacted the number of other nodes' addresses that responded
   * @param attempt the attempt number, starting at 1; 0 for a rejoin
   * @param rejoin whether this was a rejoin rather than the initial join
   */
  public JoinSucceededEvent(EventOrigin origin, int contacted, int attempt, boolean rejoin) {
    super(origin);
    this.contacted = contacted;
    this.attempt = attempt;
    this.rejoin = rejoin;
  }

  /** Returns the number of other nodes' addresses that responded. */
  public int getContacted() {
    return contacted;
  }

  /** Returns the number of the attempt, from 1; 0 for a rejoin. */
  public int getAttempt() {
    return attempt;
  }

  /** Returns whether this was a rejoin rather than the initial join. */
  public boolean isRejoin() {
    return rejoin;
  }

  @Override
  public String toString() {
    return "JoinSucceededEvent[contacted=%s, attempt=%s, rejoin=%s]"
        .formatted(contacted, attempt, rejoin);
  }
}
