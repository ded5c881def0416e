package io.memberlist.cli.agent;

import io.memberlist.internal.net.IpAddress;
import java.net.InetSocketAddress;
import java.util.EnumMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Rules for dropping or delaying an agent's traffic. Thread-safe. */
final class Faults {

  /** Protocol and direction, as seen from the agent. */
  enum Side {
    UDP_OUT("udpOut"),
    UDP_IN("udpIn"),
    TCP_OUT("tcpOut"),
    TCP_IN("tcpIn");

    private final String text;

    Side(String text) {
      this.text = text;
    }

    static Side parse(String text) {
      for (var side : values()) {
        if (side.text.equals(text)) {
          return side;
        }
      }
      throw new IllegalArgumentException(
          "side is \"" + text + "\": expected udpOut, udpIn, tcpOut or tcpIn");
    }
  }

  private final Map<Side, Set<String>> dropped = new EnumMap<>(Side.class);
  private volatile long delayNanos;

  Faults() {
    for (var side : Side.values()) {
      dropped.put(side, ConcurrentHashMap.newKeySet());
    }
  }

  /**
   * Adds a rule that drops traffic to or from {@code address}, which is {@code host:port}, {@code
   * host}, or {@code *} for all peers.
   */
  void drop(Side side, String address) {
    rules(side).add(address);
  }

  /**
   * Removes the drop rule for the address, or all of the side's rules if {@code address} is empty.
   */
  void restore(Side side, String address) {
    if (address.isEmpty()) {
      rules(side).clear();
    } else {
      rules(side).remove(address);
    }
  }

  void delay(long nanos) {
    delayNanos = nanos;
  }

  long delayNanos() {
    return delayNanos;
  }

  boolean drops(Side side, InetSocketAddress peer) {
    var rules = rules(side);
    if (rules.isEmpty()) {
      return false;
    }
    var ip = peer.getAddress();
    return rules.contains("*")
        || names(rules, peer.getHostString(), peer.getPort())
        || ip != null && names(rules, ip.getHostAddress(), peer.getPort())
        || ip != null && names(rules, IpAddress.text(ip), peer.getPort());
  }

  private static boolean names(Set<String> rules, String host, int port) {
    return rules.contains(host)
        || rules.contains(host + ":" + port)
        || rules.contains("[" + host + "]:" + port);
  }

  private Set<String> rules(Side side) {
    return java.util.Objects.requireNonNull(dropped.get(side));
  }
}
