package io.memberlist.simulator.network;

import io.memberlist.internal.wire.NodeAddress;

/** A machine on the virtual network. */
public interface NetworkEndpoint {

  /** Returns the endpoint's number, which counts from 0 and survives a change of address. */
  int number();

  /** Returns the current address. */
  NodeAddress address();

  /** Returns how the endpoint currently responds to a connect. */
  Reach reach();

  /** Returns how often a process has been started here. */
  int lives();

  /** Receives a packet. The endpoint may keep the array. */
  void onPacket(byte[] packet, NodeAddress source);

  /**
   * Receives a request on a stream. The endpoint must call {@link SimStream#answer} or {@link
   * SimStream#close}.
   */
  void onStream(SimStream stream, byte[] request);
}
