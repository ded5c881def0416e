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

  private final transient List<String> accusers;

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
   * Returns the name of the node whose accusation began the suspicion here, which may be the local
   * node. The list is immutable. Later accusers cause no event; {@link
   * io.memberlist.Memberlist#details} lists those that shorten the suspicion: by default at most
   * two, and none among three members.
   */
  @JsonProperty
  public List<String> getAccusers() {
    return accusers;
  }
}
