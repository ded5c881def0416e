package io.memberlist.spring.event;

import io.memberlist.Node;

/**
 * Published when a node that failed or left is removed from {@link
 * io.memberlist.Memberlist#allNodes()}. That happens some time after {@code
 * memberlist.gossip-to-the-dead-time} has passed, or through {@link
 * io.memberlist.Memberlist#forget}. Its {@link NodeLeftEvent} has been published before.
 */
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
