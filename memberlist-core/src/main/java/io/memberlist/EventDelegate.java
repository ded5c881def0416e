package io.memberlist;

import java.util.List;

/**
 * Listener for membership changes. Methods are called on the callbacks thread, one at a time and in
 * order, and may block or call any method of the node.
 */
public interface EventDelegate {

  /**
   * Called when a node joins, or returns after failing or leaving. The first call is always for the
   * local node.
   */
  default void notifyJoin(Node node) {}

  /** Called when a node fails or leaves; its state indicates which. */
  default void notifyLeave(Node node) {}

  /**
   * Called when the metadata or versions of a live node change, and when the local node changes its
   * address while it is alone. Any other node leaves or fails first, and joins again at its new
   * address.
   */
  default void notifyUpdate(Node node) {}

  /**
   * Called when a node is suspected of having failed.
   *
   * @param accusers names of the nodes that could not reach it
   */
  default void notifySuspect(Node node, List<String> accusers) {}

  /** Called when a suspected node turns out to be alive. */
  default void notifyRecover(Node node) {}

  /** Called when the record of a node that failed or left is removed. */
  default void notifyReap(Node node) {}

  /** Called when an attempt to reconnect ({@link Config#rejoin()}) reaches another node. */
  default void notifyRejoin(JoinResult result) {}

  /**
   * Called on a dedicated thread after a fatal error has stopped the local node. The node is {@link
   * Memberlist.Status#STOPPED} and has released its resources. This method may restart it.
   *
   * @param why the cause, also available from {@link Memberlist#failure()}
   */
  default void notifyFailure(Throwable why) {}
}
