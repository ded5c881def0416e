package io.memberlist.spring.event;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.memberlist.Node;

/** Published when a node at another address claims the name of an existing node. */
public class NodeConflictEvent extends NodeEvent {
  private static final long serialVersionUID = 1L;

  private final transient Node other;

  /**
   * Creates a new event.
   *
   * @param origin where and when it happened
   * @param node the node immediately after the change
   * @param other the claimant
   */
  public NodeConflictEvent(EventOrigin origin, Node node, Node other) {
    super(origin, node);
    this.other = other;
  }

  /** Returns the rejected node. Only its name, address, port and metadata are known. */
  @JsonProperty
  public Node getOther() {
    return other;
  }
}
