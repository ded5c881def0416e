package io.memberlist.simulator.network;

/** How an endpoint responds to a connect. */
public enum Reach {
  /** A process listens. */
  LISTENING,
  /** The machine is there, the process is not: connections are refused. */
  REFUSING,
  /** Nothing is there: connections time out. */
  SILENT
}
