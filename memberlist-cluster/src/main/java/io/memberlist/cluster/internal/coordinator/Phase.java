package io.memberlist.cluster.internal.coordinator;

/**
 * The state of a duty as one instance sees it, which decides what becomes of calls. The coordinator
 * here is whoever has that duty.
 */
enum Phase {
  /** This instance has not yet seen a coordinator. */
  STARTING,
  /** This instance is the coordinator. */
  HERE,
  /** Another instance is the coordinator. */
  ELSEWHERE,
  /** The role falls to an instance of an older version, which runs jobs without announcing them. */
  UNANNOUNCED,
  /** A coordinator has stepped down in an orderly way, so nothing is in doubt. */
  HAND_OVER,
  /** The coordinator has failed, or there are too few instances. */
  VACANT,
  /** This instance has lost its majority, so there may be a coordinator that it cannot see. */
  CUT_OFF
}
