package io.memberlist.spring.event;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.memberlist.Node;
import io.memberlist.NodeState;

/**
 * Published when a node stops being a member for any reason, including the local node when it
 * leaves. Failures are published as the subclass {@link NodeFailedEvent}, so a listener for this
 * class gets both, and {@link #getReason()} tells them apart.
 */
public class NodeLeftEvent extends NodeEvent {
  private static final long serialVersionUID = 1L;

  /** Why a node is gone. */
  public enum Reason {
    /** The node left gracefully. */
    LEFT,
    /** The node stopped responding. */
    FAILED
  }

  /**
   * Creates a new event.
   *
   * @param origin where and when it happened
   * @param node the node immediately after the change
   */
  public NodeLeftEvent(EventOrigin origin, Node node) {
    super(origin, node);
  }

  /** Returns why the node is no longer a member. */
  @JsonProperty
  public Reason getReason() {
    return getNode().state() == NodeState.LEFT ? Reason.LEFT : Reason.FAILED;
  }
}
