package io.memberlist.simulator.network;

/** The reason why a stream failed. */
public enum StreamFailure {
  /** The connection was refused. */
  REFUSED,
  TIMED_OUT,
  /** The connection was reset, for example because the peer's process exited. */
  RESET
}
