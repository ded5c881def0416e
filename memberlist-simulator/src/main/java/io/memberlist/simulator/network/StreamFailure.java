package io.memberlist.simulator.network;

import io.memberlist.Internal;

/**
 * Why a stream came to nothing.
 *
 * @hidden
 */
@Internal
public enum StreamFailure {
  /** Nobody listens there. */
  REFUSED,
  TIMED_OUT,
  /** The peer's process ended in between. */
  RESET
}
