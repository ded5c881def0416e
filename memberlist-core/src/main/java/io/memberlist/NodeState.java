package io.memberlist;

/** The state of a member as seen by the local node. The ordinal is the value on the wire. */
public enum NodeState {
  /** Responding, as far as is known. */
  ALIVE,
  /** Failed to respond to a member and has not yet proved it is alive; still a member. */
  SUSPECT,
  /** Declared failed. */
  DEAD,
  /** Left the cluster gracefully. */
  LEFT;

  /** Returns whether the node no longer counts as a member. */
  public boolean deadOrLeft() {
    return this == DEAD || this == LEFT;
  }
}
