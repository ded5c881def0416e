package io.memberlist.spring.event;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.memberlist.Node;
import java.util.List;

/**
 * Published when a suspected node turns out to be alive. It has been a member throughout. A node
 * that returns after it was declared dead causes a {@link NodeJoinedEvent} instead.
 */
public class NodeRecoveredEvent extends NodeEvent {
  private static final long serialVersionUID = 1L;

  @SuppressWarnings("serial") // The copy is serializable.
  private final List<String> accusers;

  /**
   * Creates a new event.
   *
   * @param origin where and when it happened
   * @param node the node immediately after the change
   * @param accusers names of the nodes that could not reach it when it became suspect
   */
  public NodeRecoveredEvent(EventOrigin origin, Node node, List<String> accusers) {
    super(origin, node);
    this.accusers = List.copyOf(accusers);
  }

  /**
   * Returns the names of the nodes that reported the suspicion, as in the preceding {@link
   * NodeSuspectedEvent}. The list is immutable.
   */
  @JsonProperty
  public List<String> getAccusers() {
    return accusers;
  }
}
