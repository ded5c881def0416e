package io.memberlist.spring.event;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.memberlist.Node;
import org.jspecify.annotations.Nullable;

/**
 * Published when a node joins or returns after failing or leaving, and for the local node when it
 * starts. An instance that joins a cluster gets this event for each member that is already there.
 *
 * <p>A member that crashes and is back before its failure is detected causes a {@link
 * NodeFailedEvent} and then this event.
 */
public class NodeJoinedEvent extends NodeEvent {
  private static final long serialVersionUID = 1L;

  private final @Nullable Node previousNode;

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

  /**
   * Returns the node as it was in the previous event about it, which for a returning member is its
   * failure or leave. Returns null if the node is new to this instance, or has been {@linkplain
   * NodeReapedEvent forgotten} since.
   */
  @JsonProperty
  public @Nullable Node getPreviousNode() {
    return previousNode;
  }
}
