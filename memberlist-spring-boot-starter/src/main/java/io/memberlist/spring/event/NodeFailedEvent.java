package io.memberlist.spring.event;

import io.memberlist.Node;

/**
 * Published when a node has stopped responding and is declared dead, or turns out to have crashed
 * and restarted. Listeners for {@link NodeLeftEvent} get this event too.
 *
 * <p>The node may only be paused or unreachable, and still be running. If it returns, a {@link
 * NodeJoinedEvent} follows.
 */
public class NodeFailedEvent extends NodeLeftEvent {
  private static final long serialVersionUID = 1L;

  /**
   * Creates a new event.
   *
   * @param origin where and when it happened
   * @param node the node immediately after the change
   */
  public NodeFailedEvent(EventOrigin origin, Node node) {
    super(origin, node);
  }
}
