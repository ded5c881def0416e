package io.memberlist.internal.net;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The address to advertise when none is configured and the node listens on all interfaces.
 *
 * @param address the chosen address
 * @param reason why it was chosen, such as {@code private address of eth0}
 * @param fallback whether there was no private address, which deserves a warning
 */
public record AddressChoice(MachineAddress address, String reason, boolean fallback) {

  // Both lists omit ::ffff:0:0/96, because mapped addresses count as IPv4 here.
  private static final AllowList NOT_FORWARDABLE =
      blocks(
          """
          0.0.0.0/8 127.0.0.0/8 169.254.0.0/16 192.0.0.0/24 192.0.2.0/24 198.51.100.0/24 203.0.113.0/24 240.0.0.0/4
          255.255.255.255/32 ::1/128 ::/128 2001:db8::/32 2001:10::/28 fe80::/10\
          """);

  private static final AllowList PRIVATE =
      blocks(
          """
          0.0.0.0/8 10.0.0.0/8 100.64.0.0/10 127.0.0.0/8 169.254.0.0/16 172.16.0.0/12 192.0.0.0/24 192.0.0.0/29
          192.0.2.0/24 192.88.99.0/24 192.168.0.0/16 198.18.0.0/15 198.51.100.0/24 203.0.113.0/24 240.0.0.0/4
          255.255.255.255/32 ::1/128 ::/128 64:ff9b::/96 100::/64 2001::/16 2002::/16 fc00::/7 fe80::/10\
          """);

  /**
   * This block is reserved for future use, but clusters that ran out of addresses give it to pods.
   */
  private static final AllowList RESERVED = blocks("240.0.0.0/4");

  private static final AllowList LINK_LOCAL_IPV6 = blocks("fe80::/10");

  private static final Comparator<MachineAddress> PREFERENCE =
      Comparator.comparing(MachineAddress::defaultRoute, Comparator.reverseOrder())
          .thenComparing(MachineAddress::isIpv4, Comparator.reverseOrder())
          .thenComparingInt(MachineAddress::prefixLength);

  /** One kind of address that may be advertised. */
  private record Kind(Predicate<MachineAddress> fits, String name, boolean fallback) {}

  private static final List<Kind> BEST_FIRST =
      List.of(
          new Kind(a -> isForwardable(a) && isPrivate(a.ip()), "private address", false),
          new Kind(
              AddressChoice::isForwardable, "public address, since there is no private one,", true),
          new Kind(a -> RESERVED.contains(a.ip()), "address", false),
          new Kind(
              a -> a.defaultRoute() && !isLoopback(a) && !LINK_LOCAL_IPV6.contains(a.ip()),
              "address, since there is no better one,",
              true),
          new Kind(AddressChoice::isLoopback, "loopback address, since there is no other,", true));

  private static AllowList blocks(String texts) {
    return AllowList.of(List.of(texts.split("\\s")));
  }

  /** Returns whether the machine has no address that others could reach. */
  public boolean isLoopback() {
    return isLoopback(address);
  }

  /** Returns the best address, or empty if not even a loopback address is among them. */
  public static Optional<AddressChoice> of(List<MachineAddress> addresses) {
    var up = addresses.stream().filter(MachineAddress::up).sorted(PREFERENCE).toList();
    return BEST_FIRST.stream()
        .flatMap(kind -> up.stream().filter(kind.fits).map(a -> choice(a, kind)))
        .findFirst();
  }

  private static AddressChoice choice(MachineAddress address, Kind kind) {
    return new AddressChoice(address, kind.name + " of " + address.interfaceName(), kind.fallback);
  }

  /**
   * Returns the best address in the first network that has one, be it private or public.
   *
   * @param networks each a CIDR, an IP address or the name of an interface
   * @param addresses those of the machine
   */
  public static Optional<AddressChoice> within(
      List<String> networks, List<MachineAddress> addresses) {
    var usable =
        addresses.stream()
            .filter(a -> a.up() && !LINK_LOCAL_IPV6.contains(a.ip())) // useless without a zone
            .sorted(PREFERENCE)
            .toList();
    return networks.stream()
        .flatMap(network ->
            usable.stream()
                .filter(a -> isWithin(network, a))
                .map(a -> new AddressChoice(a, "address of " + a.interfaceName(), false)))
        .findFirst();
  }

  /** Returns whether the address is in a network given as a CIDR, address or interface name. */
  static boolean isWithin(String network, MachineAddress address) {
    var ip = IpAddress.parse(network);
    if (ip != null) {
      return Arrays.equals(ip, address.ip());
    }
    var cidr = Cidr.parse(network);
    return cidr == null
        ? network.equalsIgnoreCase(address.interfaceName())
        : cidr.contains(address.ip());
  }

  /**
   * Lists every address with the reason why it cannot be advertised, for the error message when
   * {@link #of} finds none.
   */
  public static List<String> rejections(List<MachineAddress> addresses) {
    return addresses.stream()
        .map(a -> a + (a.up() ? " (not reachable from elsewhere)" : " (interface is down)"))
        .toList();
  }

  /**
   * Returns whether the address is in a special-purpose block of RFC 6890 or, as in Go, anywhere in
   * {@code 2001::/16}.
   */
  public static boolean isPrivate(byte[] ip) {
    return PRIVATE.contains(ip);
  }

  private static boolean isForwardable(MachineAddress address) {
    return !NOT_FORWARDABLE.contains(address.ip());
  }

  private static boolean isLoopback(MachineAddress address) {
    return IpAddress.inetAddress(address.ip()).isLoopbackAddress();
  }
}
