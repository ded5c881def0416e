package io.memberlist.cluster.internal.coordinator;

/**
 * The state of a duty (the coordinator role or a job) as this instance sees it. The phase decides
 * whether calls are run, deferred or dropped.
 */
enum Phase {
  /** This instance has not yet seen any instance hold the duty. */
  STARTING,
  /** This instance holds the duty. */
  HERE,
  /** Another instance holds the duty. */
  ELSEWHERE,
  /**
   * An instance of a legacy version, which runs jobs without announcing them, holds the duty or is
   * next to get it.
   */
  UNANNOUNCED,
  /**
   * The holder has stepped down gracefully, and no instance has taken over yet. Unlike after a
   * failure, it is known what has run, so work is kept for the next holder.
   */
  HAND_OVER,
  /**
   * No instance holds the duty: the holder has failed, there are too few instances, or nobody took
   * over after a hand-over.
   */
  VACANT,
  /** This instance has lost its majority, so there may be a holder that it cannot reach. */
  CUT_OFF
}
