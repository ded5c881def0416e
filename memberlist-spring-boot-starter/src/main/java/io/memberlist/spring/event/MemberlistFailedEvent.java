package io.memberlist.spring.event;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Published when a fatal error stops the local node. The starter restarts a node that it started,
 * unless the node had already left the cluster or {@code memberlist.restart} is false.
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

  /**
   * Returns the error as text for JSON, because an exception's fields may refer to arbitrary
   * objects.
   */
  @JsonProperty
  String cause() {
    return String.valueOf(cause);
  }

  @Override
  public String toString() {
    return "MemberlistFailedEvent[cause=" + cause + "]";
  }
}
