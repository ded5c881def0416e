package io.memberlist.cluster.internal.coordinator;

/** What an instance says about its part in the election. The ordinal is the value on the wire. */
enum Role {
  /** It is in line. */
  WAITING,
  /** It is first in line and ready, and asks the coordinator to hand over. */
  WANTING,
  /** It is the coordinator. */
  HOLDING,
  /** It has stepped down, but its jobs are still running. */
  DRAINING,
  /** It is about to stop, and is no longer in line. */
  RETIRED;

  boolean occupies() {
    return this == HOLDING || this == DRAINING;
  }
}
