package io.memberlist.cluster.internal.coordinator;

/**
 * An instance's state in the election for one duty, as it reports it to its peers. The ordinal is
 * the value on the wire.
 */
enum Role {
  /** The instance is a candidate for the duty. */
  WAITING,
  /** The instance ranks first and could take the duty, and asks the holder to hand it over. */
  WANTING,
  /** The instance holds the duty. */
  HOLDING,
  /**
   * The instance has stepped down, and waits for its running jobs before it lets another instance
   * take over.
   */
  DRAINING,
  /** The instance is about to stop or has removed the job, and is no longer a candidate. */
  RETIRED;

  boolean occupies() {
    return this == HOLDING || this == DRAINING;
  }
}
