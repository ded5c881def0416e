package io.memberlist.spring.event;

import io.memberlist.Node;

/** Published when the record of a node that failed or left is removed. */
public class NodeReapedEvent extends NodeEvent {
  private static final long serialVersionUID = 1L;

  /**
   * Creates a new event.
   *
   * @param origin where and when it happened
   * @param node the node immediately after the change
   */
  public NodeReapedEvent(EventOrigin origin, Node node) {
    super(origin, node);
  }
}
