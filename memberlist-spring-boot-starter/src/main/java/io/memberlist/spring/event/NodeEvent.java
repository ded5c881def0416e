package io.memberlist.spring.event;

import io.memberlist.Node;

/** Base class for events about a single node, which may be the local node. */
public abstract class NodeEvent extends MemberlistEvent {
  private static final long serialVersionUID = 1L;

  private final transient Node node;
  private final boolean local;

  /**
   * Creates a new event.
   *
   * @param origin where and when it happened
   * @param node the node immediately after the change
   */
  protected NodeEvent(EventOrigin origin, Node node) {
    super(origin);
    this.node = node;
    this.local = node.name().equals(origin.memberlist().config().name());
  }

  /** Returns the node as it was right after the change. */
  public Node getNode() {
    return node;
  }

  /** Returns whether this event is about the local node. */
  public boolean isLocal() {
    return local;
  }

  @Override
  public String toString() {
    return getClass().getSimpleName() + "[" + node + "]";
  }
}
