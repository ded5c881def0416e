package io.memberlist;

import java.util.List;

/**
 * A listener for membership changes, as the local node sees them. Register it with {@link
 * Config.Builder#events}. Every method does nothing by default.
 *
 * <p>Except for {@link #notifyFailure}, the methods are called on one thread of the node, one at a
 * time and in the order of the changes. They may block, and may call any method of the node,
 * although {@link Memberlist#ping} times out in the first {@link #notifyJoin}, when the node does
 * not receive yet. A slow call delays later events, but not failure detection. An exception is
 * logged, and later events are still delivered.
 *
 * <p>Each {@link Node} is a snapshot from right after the change, so {@link Memberlist#members()}
 * may already show a later state. If more than 8,192 events are waiting, further changes of the
 * same node are merged: a join and a leave cancel out, for example, and a leave and a join become
 * an update. The listener then misses intermediate states, but still ends up with the correct
 * members.
 */
public interface EventDelegate {

  /**
   * Called when a node joins, or returns after failing or leaving. The first call after each start
   * is for the local node, and {@link Memberlist#start()} waits for it.
   *
   * <p>A member that restarts under the same name and address before its failure is detected causes
   * {@link #notifyLeave} and then this call, if its tag {@code boot.life} has changed. The Spring
   * Boot starter draws that tag at each start, and any other member may do so. Without the tag,
   * such a restart causes at most {@link #notifyUpdate}.
   *
   * @param node the node that is now a member
   */
  default void notifyJoin(Node node) {}

  /**
   * Called when a node fails or leaves. That includes the local node when it {@linkplain
   * Memberlist#leave leaves}, but not when it is only shut down.
   *
   * @param node the former member, whose state is {@link NodeState#DEAD} if it failed and {@link
   *     NodeState#LEFT} if it left
   */
  default void notifyLeave(Node node) {}

  /**
   * Called when the metadata or versions of a member change, including the local node's, and when
   * the local node changes its address while it is alone. Any other node leaves or fails first, and
   * joins again at its new address.
   *
   * @param node the member with its new values
   */
  default void notifyUpdate(Node node) {}

  /**
   * Called when a member is suspected of having failed. It remains a member until it is declared
   * dead ({@link #notifyLeave}), and may recover instead ({@link #notifyRecover}).
   *
   * @param node the suspected member
   * @param accusers the name of the node whose accusation began the suspicion here, which may be
   *     the local node. Later accusers cause no call; {@link Memberlist#details} lists those that
   *     shorten the suspicion: by default at most two, and none among three members
   */
  default void notifySuspect(Node node, List<String> accusers) {}

  /**
   * Called when a suspected member turns out to be alive. A node that returns after it was declared
   * dead causes {@link #notifyJoin} instead.
   *
   * @param node the member, which is alive again
   */
  default void notifyRecover(Node node) {}

  /**
   * Called when a node that failed or left is removed from {@link Memberlist#allNodes()}. That
   * happens some time after {@link Config#gossipToTheDeadTime()} has passed, or through {@link
   * Memberlist#forget}.
   *
   * @param node the node as it was last known
   */
  default void notifyReap(Node node) {}

  /**
   * Called when an automatic attempt to reconnect ({@link Config#rejoin()}) reaches another node
   * whose members differ from this node's. It is not called for {@link Memberlist#join}.
   *
   * @param result how many addresses responded, and why the others failed
   */
  default void notifyRejoin(JoinResult result) {}

  /**
   * Called on a dedicated thread after a fatal error has stopped the local node. The node is {@link
   * Memberlist.Status#STOPPED} and has released its resources. This method may restart it.
   *
   * @param why the cause, also available from {@link Memberlist#failure()}
   */
  default void notifyFailure(Throwable why) {}
}
