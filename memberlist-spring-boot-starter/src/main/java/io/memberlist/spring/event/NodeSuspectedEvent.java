package io.memberlist.spring.event;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.memberlist.Node;
import java.util.List;

/**
 * Published when a node is suspected because it failed to respond. It is still a member. A {@link
 * NodeRecoveredEvent} follows if it turns out to be alive, and a {@link NodeFailedEvent} if it is
 * declared dead.
 */
public class NodeSuspectedEvent extends NodeEvent {
  private static final long serialVersionUID = 1L;

  @SuppressWarnings("serial") // The copy is serializable.
  private final List<String> accusers;

  /**
   * Creates a new event.
   *
   * @param origin where and when it happened
   * @param node the node immediately after the change
   * @param accusers names of the nodes that could not reach it
   */
  public NodeSuspectedEvent(EventOrigin origin, Node node, List<String> accusers) {
    super(origin, node);
    this.accusers = List.copyOf(accusers);
  }

  /**
   * Returns an immutable list with the name of the node that first reported the suspicion to this
   * instance, which may be the local node. Later reports cause no event. {@link
   * io.memberlist.Memberlist#details} also lists the later accusers whose reports shorten the
   * suspicion timeout. By default at most two do so, and none in a cluster of three.
   */
  @JsonProperty
  public List<String> getAccusers() {
    return accusers;
  }
}
