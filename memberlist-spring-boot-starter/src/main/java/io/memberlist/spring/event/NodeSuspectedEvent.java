package io.memberlist.spring.event;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.memberlist.Node;
import java.util.List;

/** Published when a node is suspected because it failed to respond. It is still a member. */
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

  /** Returns the names of the nodes that could not reach it. */
  @JsonProperty
  public List<String> getAccusers() {
    return accusers;
  }
}
