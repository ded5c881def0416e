package io.memberlist.spring.event;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.memberlist.Node;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Published when the tags, other metadata or protocol versions of a member change, including the
 * local node's. The starter changes its own tags when an instance starts and stops, so compare
 * {@link #getPreviousTags()} with {@link #getTags()} to watch a particular tag.
 *
 * <p>It is also published when the local node changes its address while it is alone. Any other
 * member that changes its address leaves or fails first, and then joins again.
 */
public class NodeUpdatedEvent extends NodeEvent {
  private static final long serialVersionUID = 1L;

  private final @Nullable Node previousNode;

  /**
   * Creates a new event.
   *
   * @param origin where and when it happened
   * @param node the node immediately after the change
   * @param previousNode last snapshot published under that name, null if there is none
   */
  public NodeUpdatedEvent(EventOrigin origin, Node node, @Nullable Node previousNode) {
    super(origin, node);
    this.previousNode = previousNode;
  }

  /** Returns the node as it was in the previous event about it, or null if there was none. */
  @JsonProperty
  public @Nullable Node getPreviousNode() {
    return previousNode;
  }

  /** Returns the tags before the change; empty if there were none. */
  public Map<String, String> getPreviousTags() {
    return previousNode == null ? Map.of() : previousNode.tags();
  }

  /** Returns the tags after the change; empty if there are none. */
  public Map<String, String> getTags() {
    return getNode().tags();
  }
}
