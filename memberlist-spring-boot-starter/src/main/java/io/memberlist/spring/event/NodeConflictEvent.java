package io.memberlist.spring.event;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.memberlist.Node;

/**
 * Published when a node at another address claims the name of a member, or of a failed node before
 * {@code memberlist.dead-node-reclaim-time} has passed. The claim is rejected. {@link #getNode()}
 * is the node that this instance knows under the name, and {@link #getOther()} is the one at the
 * other address. If this instance joins under a name that is taken, they are the local node and the
 * name's owner, respectively.
 */
public class NodeConflictEvent extends NodeEvent {
  private static final long serialVersionUID = 1L;

  private final Node other;

  /**
   * Creates a new event.
   *
   * @param origin where and when it happened
   * @param node the known node, which keeps the name
   * @param other the node that claims the name
   */
  public NodeConflictEvent(EventOrigin origin, Node node, Node other) {
    super(origin, node);
    this.other = other;
  }

  /** Returns the node at the other address. Only its name, address, port and metadata are known. */
  @JsonProperty
  public Node getOther() {
    return other;
  }
}
