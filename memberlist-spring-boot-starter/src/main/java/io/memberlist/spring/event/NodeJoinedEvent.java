package io.memberlist.spring.event;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.memberlist.Node;
import org.jspecify.annotations.Nullable;

/**
 * Published when a node joins or returns after failing or leaving, and for the local node when it
 * starts.
 */
public class NodeJoinedEvent extends NodeEvent {
  private static final long serialVersionUID = 1L;

  private final transient @Nullable Node previousNode;

  /**
   * Creates a new event.
   *
   * @param origin where and when it happened
   * @param node the node immediately after the change
   * @param previousNode last snapshot published under that name, null if there is none
   */
  public NodeJoinedEvent(EventOrigin origin, Node node, @Nullable Node previousNode) {
    super(origin, node);
    this.previousNode = previousNode;
  }

  /** Returns the last snapshot published under that name, null if there is none. */
  @JsonProperty
  public @Nullable Node getPreviousNode() {
    return previousNode;
  }
}
