package io.memberlist.internal.node;

import io.memberlist.Config;
import io.memberlist.internal.net.IpAddress;
import io.memberlist.internal.net.MachineAddress;
import io.memberlist.internal.wire.NodeAddress;
import io.memberlist.transport.Address;
import io.memberlist.transport.AdvertisedAddress;
import java.net.InetSocketAddress;
import java.util.Arrays;

/** Between the addresses of the protocol and those of the socket. */
public final class Addresses {

  private Addresses() {}

  /** The bytes of a resolved socket address; none if it is not resolved. */
  public static NodeAddress of(InetSocketAddress address) {
    var ip = address.getAddress();
    return new NodeAddress(ip == null ? new byte[0] : ip.getAddress(), address.getPort());
  }

  /** Where to send; the name is kept for transports that address by name. */
  public static Address target(NodeAddress address, String name) {
    return new Address(
        IpAddress.socketAddress(address.ip(), address.port()), name.isEmpty() ? null : name);
  }

  /**
   * Whether an address is a node's own: what it announces, or an address of this machine at the
   * port it has bound.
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
