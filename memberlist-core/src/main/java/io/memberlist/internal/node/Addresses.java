package io.memberlist.internal.node;

import io.memberlist.Config;
import io.memberlist.internal.net.IpAddress;
import io.memberlist.internal.net.MachineAddress;
import io.memberlist.internal.wire.NodeAddress;
import io.memberlist.transport.Address;
import io.memberlist.transport.AdvertisedAddress;
import java.net.InetSocketAddress;
import java.util.Arrays;

/** Converts between the protocol's addresses and the transport's. */
public final class Addresses {

  private Addresses() {}

  /** Converts a socket address. The IP of an unresolved one is empty. */
  public static NodeAddress of(InetSocketAddress address) {
    var ip = address.getAddress();
    return new NodeAddress(ip == null ? new byte[0] : ip.getAddress(), address.getPort());
  }

  /** Converts to a transport's address, keeping the name for transports that route by name. */
  public static Address target(NodeAddress address, String name) {
    return new Address(
        IpAddress.socketAddress(address.ip(), address.port()), name.isEmpty() ? null : name);
  }

  /**
   * Returns whether the address leads to this node: it is the advertised address, or an address of
   * this machine on which the node has bound that port.
   */
  static boolean isLocal(Address address, AdvertisedAddress advertised, Config config) {
    var socketAddress = address.socketAddress();
    if (socketAddress.equals(IpAddress.socketAddress(advertised.ip(), advertised.port()))) {
      return true;
    }
    var ip = socketAddress.getAddress();
    var bound = IpAddress.parse(config.bindAddr());
    if (ip == null || bound == null || socketAddress.getPort() != config.bindPort()) {
      return false;
    }
    return IpAddress.isUnspecified(bound)
        ? MachineAddress.isOfThisMachine(ip)
        : Arrays.equals(bound, ip.getAddress());
  }
}
