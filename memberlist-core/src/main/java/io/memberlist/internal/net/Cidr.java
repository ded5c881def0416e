package io.memberlist.internal.net;

import org.jspecify.annotations.Nullable;

/** A network in CIDR notation. It is either IPv4 or IPv6; mapped addresses count as IPv4. */
final class Cidr {

  private final byte[] network;
  private final int bits;

  private Cidr(byte[] network, int bits) {
    this.network = network;
    this.bits = bits;
  }

  /**
   * Reads {@code address/bits}; host bits are ignored.
   *
   * @return null if the text is not a CIDR
   */
  static @Nullable Cidr parse(String text) {
    var parts = text.trim().split("/", -1);
    int bits = parts.length == 2 && parts[1].length() <= 3 ? IpAddress.decimal(parts[1], 128) : -1;
    var ip = bits < 0 ? null : IpAddress.parse(parts[0]);
    if (ip == null) {
      return null;
    }
    boolean mapped = ip.length == 4 && parts[0].indexOf(':') >= 0;
    if (mapped && bits >= 96) {
      bits -= 96;
    } else if (mapped) {
      ip = IpAddress.mapped(ip);
    }
    return bits > 8 * ip.length ? null : new Cidr(ip, bits);
  }

  boolean contains(byte[] address) {
    var ip =
        network.length == 16 && IpAddress.isMapped(network) ? address : IpAddress.unmapped(address);
    if (ip.length != network.length) {
      return false;
    }
    int whole = bits / 8;
    for (int i = 0; i < whole; i++) {
      if (ip[i] != network[i]) {
        return false;
      }
    }
    int rest = bits % 8;
    return rest == 0 || ((ip[whole] ^ network[whole]) & (0xff << (8 - rest)) & 0xff) == 0;
  }
}
