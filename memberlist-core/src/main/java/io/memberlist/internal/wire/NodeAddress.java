package io.memberlist.internal.wire;

import io.memberlist.internal.net.IpAddress;
import java.util.Arrays;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * An IP address exactly as received, and a port. The bytes are never normalised, so an IPv4 address
 * and its 16-byte mapped form are not equal.
 *
 * @param ip 4 or 16 bytes, but any length in a received message; must not be modified
 * @param port 0 to 65535
 */
public record NodeAddress(byte[] ip, int port) implements Comparable<NodeAddress> {

  /** Returns whether the address has 4 or 16 bytes, so that packets can be sent to it. */
  public boolean usable() {
    return ip.length == 4 || ip.length == 16;
  }

  /** Returns whether this is an IPv6 address, other than the mapped form of an IPv4 address. */
  public boolean isIpv6() {
    return IpAddress.unmapped(ip).length == 16;
  }

  public NodeAddress withPort(int other) {
    return other == port ? this : new NodeAddress(ip, other);
  }

  /** Returns the 16-byte mapped form of an IPv4 address. */
  public NodeAddress mapped() {
    return new NodeAddress(IpAddress.mapped(ip), port);
  }

  /** Compares two addresses, treating both forms of an IPv4 address as equal. */
  public boolean sameEndpoint(NodeAddress other) {
    return port == other.port
        && Arrays.equals(IpAddress.unmapped(ip), IpAddress.unmapped(other.ip));
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof NodeAddress that && port == that.port && Arrays.equals(ip, that.ip);
  }

  @Override
  public int hashCode() {
    return 31 * Arrays.hashCode(ip) + port;
  }

  /**
   * Orders arbitrarily, which keeps a {@code HashMap} fast if an attacker picks colliding hashes.
   */
  @Override
  public int compareTo(NodeAddress other) {
    return port == other.port ? Arrays.compare(ip, other.ip) : Integer.compare(port, other.port);
  }

  /** Returns host and port. Bytes that are not an IP address are shown in hex. */
  @Override
  public String toString() {
    var host = usable() ? IpAddress.text(ip) : HexFormat.of().formatHex(ip);
    return (ip.length == 4 || host.indexOf('.') > 0 ? host : "[" + host + "]") + ":" + port;
  }
}
