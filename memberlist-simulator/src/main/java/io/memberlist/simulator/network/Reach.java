package io.memberlist.simulator.network;

import io.memberlist.Internal;

/**
 * How an endpoint responds to a connect.
 *
 * @hidden
 */
@Internal
public enum Reach {
  /** A process listens. */
  LISTENING,
  /** The machine is there, the process is not: connections are refused. */
  REFUSING,
  /** Nothing is there: connections time out. */
  SILENT
}
