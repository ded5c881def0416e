package io.memberlist.simulator.network;

import io.memberlist.Internal;

/**
 * The reason why a stream failed.
 *
 * @hidden
 */
@Internal
public enum StreamFailure {
  /** The connection was refused. */
  REFUSED,
  TIMED_OUT,
  /** The connection was reset, for example because the peer's process exited. */
  RESET
}
