package io.memberlist.internal.node;

import io.memberlist.internal.net.Resolver;
import io.memberlist.internal.wire.NodeAddress;
import io.memberlist.transport.Address;
import io.memberlist.transport.AdvertisedAddress;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;

/** The network as a node sees it: packets, streams, host names and its own address. */
public interface NodeNetwork {

  /**
   * Sends the first {@code length} bytes as one packet.
   *
   * @throws PacketTooLargeException if the packet's size may be why sending failed
   */
  void send(byte[] packet, int length, Address to) throws IOException;

  /** Sends a packet to a named node. A simulation overrides this to avoid a socket address. */
  default void send(byte[] packet, int length, NodeAddress to, String name) throws IOException {
    send(packet, length, Addresses.target(to, name));
  }

  /**
   * Opens a stream, performs the exchange on it and closes it.
   *
   * @param deadline the deadline for connecting, on the node's clock
   * @return the result of the exchange; fails with an {@link IOException} or with whatever the
   *     exchange throws
   */
  <T> CompletableFuture<T> dial(Address to, long deadline, StreamExchange<T> exchange);

  /** Returns the resolver for the host names in seeds. */
  Resolver resolver();

  /** Returns the port to try besides the default one for a seed without a port, or 0 for none. */
  int seedPort();

  /** Returns the address that the node advertises to its peers. */
  AdvertisedAddress advertisedAddress();

  /**
   * Is called before the node sends its state to a peer, so that a detected address can be checked
   * against the route to that peer.
   *
   * @param connected whether the stream to the peer is already open
   * @throws StreamFailedException if the peer could not reach the advertised address
   */
  default void prepareToAdvertise(Address peer, boolean connected) {}

  /** Starts to check, without blocking, whether the machine still has the advertised address. */
  default void scheduleAddressCheck() {}
}
