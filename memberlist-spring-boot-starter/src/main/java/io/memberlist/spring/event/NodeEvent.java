package io.memberlist.spring.event;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.memberlist.Node;
import java.io.IOException;
import java.io.ObjectOutputStream;

/**
 * Base class for events about a single node, as this instance sees it. Every instance publishes its
 * own event for a change, at the time when the news reaches it. The node may be the local one;
 * {@code @EventListener(condition = "!event.local")} leaves those events out.
 *
 * <p>By default, listeners are called on one background thread, one event at a time and in the
 * order of the changes. A listener may block, and may call the {@link io.memberlist.Memberlist}. A
 * slow listener delays later events, but not failure detection. If a listener throws, the exception
 * is logged and the remaining listeners miss that event; later events are still published.
 *
 * <p>Events that occur during startup wait until the listeners exist. None are published if {@code
 * memberlist.events.enabled} is false.
 */
public abstract class NodeEvent extends MemberlistEvent {
  private static final long serialVersionUID = 1L;

  private final Node node;
  private boolean local;
  private transient boolean unresolved = true;

  /**
   * Creates a new event.
   *
   * @param origin where and when it happened
   * @param node the node immediately after the change
   */
  protected NodeEvent(EventOrigin origin, Node node) {
    super(origin);
    this.node = node;
  }

  /**
   * Returns the node as it was right after the change. The member list may already show a later
   * state.
   */
  @JsonProperty
  public Node getNode() {
    return node;
  }

  /** Returns whether this event is about the local node. */
  @JsonProperty // a mapper that reads only fields would get it unresolved
  public synchronized boolean isLocal() {
    // Resolved lazily, because the constructor runs on a background thread even if nobody listens.
    // If a test spies on the Memberlist, a call from there could corrupt a stubbing in progress.
    if (unresolved) {
      var config = getMemberlist().config();
      var name = config == null ? null : config.name();
      if (name == null) {
        return false; // the Memberlist is a test's mock
      }
      local = node.name().equals(name) || wasRenamedTo(name);
      unresolved = false;
    }
    return local;
  }

  /**
   * Returns whether this event is about the local node under its earlier name. If the default name
   * is taken, the node adds a suffix when it joins, and the old name then refers to another member.
   */
  private boolean wasRenamedTo(String name) {
    return name.startsWith(node.name() + "-")
        && getMemberlist()
            .node(name)
            .filter(self -> self.address().equals(node.address()))
            .isPresent();
  }

  private void writeObject(ObjectOutputStream out) throws IOException {
    local = isLocal(); // resolve it now, because the source is not serialized
    out.defaultWriteObject();
  }

  @Override
  public String toString() {
    return getClass().getSimpleName() + "[" + node + "]";
  }
}
