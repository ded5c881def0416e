package io.memberlist.cluster.internal.eviction;

import io.memberlist.Node;

/** Tells which members have caches in common with this instance. */
public interface EvictionPeers {

  /** Returns whether a member runs the same application, and so has the same caches. */
  boolean isInstance(Node member);

  /**
   * Returns whether a member runs any application, this one or another, as opposed to being a bare
   * cluster node such as a standalone agent or a Go memberlist program.
   */
  boolean isApplication(Node member);

  /**
   * Returns whether evictions are exchanged with a member. The answer must be quick, and depend
   * only on the member's name and metadata.
   */
  boolean sharesWith(Node member);

  /** Returns whether this instance sends no evictions to members of other applications. */
  default boolean ownOnly() {
    return false;
  }

  /** Returns whether a member says that it shares caches with other applications. */
  default boolean listsCaches(Node member) {
    return false;
  }
}
