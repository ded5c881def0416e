package io.memberlist.internal.net;

import java.util.ArrayList;
import java.util.List;

/** The networks from which members are accepted; an empty list allows all. Immutable. */
public final class AllowList {

  private final List<Cidr> networks;

  private AllowList(List<Cidr> networks) {
    this.networks = List.copyOf(networks);
  }

  /**
   * Reads networks such as {@code 10.0.0.0/8} or {@code fd00::/8}.
   *
   * @throws IllegalArgumentException if entries are malformed, naming them
   */
  public static AllowList of(List<String> texts) {
    var networks = new ArrayList<Cidr>();
    var bad = new ArrayList<String>();
    for (var text : texts) {
      var network = Cidr.parse(text);
      if (network == null) {
        bad.add(text);
      } else {
        networks.add(network);
      }
    }
    if (!bad.isEmpty()) {
      throw new IllegalArgumentException(
          "not a network such as 10.0.0.0/8: " + String.join(", ", bad));
    }
    return new AllowList(networks);
  }

  /** Returns whether the list restricts anything. */
  public boolean active() {
    return !networks.isEmpty();
  }

  /**
   * Returns whether an address is allowed.
   *
   * @param ip 4 or 16 bytes; a mapped address counts as IPv4
   */
  public boolean allows(byte[] ip) {
    return !active() || contains(ip);
  }

  /** Returns whether one of the networks contains the address. */
  boolean contains(byte[] ip) {
    for (var network : networks) {
      if (network.contains(ip)) {
        return true;
      }
    }
    return false;
  }
}
