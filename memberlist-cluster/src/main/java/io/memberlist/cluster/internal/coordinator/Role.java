package io.memberlist.cluster.internal.coordinator;

/** What an instance says about its part in one duty. The ordinal is the value on the wire. */
enum Role {
  /** It is in line. */
  WAITING,
  /** It is first in line and ready, and asks the holder to hand over. */
  WANTING,
  /** It has the duty. */
  HOLDING,
  /** It has stepped down, but its jobs are still running. */
  DRAINING,
  /** It is about to stop or has removed the job, and is no longer in line. */
  RETIRED;

  boolean occupies() {
    return this == HOLDING || this == DRAINING;
  }
}
