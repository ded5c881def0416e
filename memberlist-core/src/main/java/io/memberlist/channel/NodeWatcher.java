package io.memberlist.channel;

import java.time.Duration;

/**
 * Follows a node in turn with the handler of a {@link Channel}, so that code which needs both
 * messages and the member list can do without locks.
 */
public interface NodeWatcher {

  /** Says that the node has started. Timers from an earlier start are gone. */
  default void started() {}

  /**
   * Says that a member has joined, left, failed, been suspected, recovered or changed its metadata.
   * That includes the local node. One call may stand for several changes.
   */
  default void membersChanged() {}

  /**
   * Says that the node has found out that it was paused or cut off, or that others had missed it.
   * The news of the next seconds may have happened in that time. One call may stand for several
   * such findings.
   */
  default void outOfTouch() {}

  /**
   * Follows {@link #outOfTouch} if the node hears a member again, after it has heard none of at
   * least two for three probe intervals. Either it was cut off or paused, or all of them had
   * failed.
   *
   * @param silence how long ago that began; one call may stand for several silences
   */
  default void backInTouch(Duration silence) {}

  /**
   * Says that the node is about to shut down. What is sent now is still delivered. A node that
   * fails or is killed does not call this.
   */
  default void stopping() {}
}
