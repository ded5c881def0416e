package io.memberlist.simulator.network;

/** The state of a TCP proxy in front of an endpoint, such as a sidecar. Packets bypass it. */
public enum Proxy {
  /** There is no proxy. */
  NONE,
  /** The proxy accepts every connection, and closes it if no process listens behind it. */
  UP,
  /** The proxy's process has ended: its connections are closed, and new ones are refused. */
  DOWN
}
