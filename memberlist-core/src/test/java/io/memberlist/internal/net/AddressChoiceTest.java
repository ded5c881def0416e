package io.memberlist.internal.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AddressChoiceTest {

  private static final MachineAddress LOOPBACK = address("127.0.0.1", 8, "lo");
  private static final MachineAddress PUBLIC = address("8.8.4.4", 24, "eth1");
  private static final MachineAddress PRIVATE = address("192.168.1.7", 24, "eth0");
  private static final List<MachineAddress> MACHINE =
      List.of(LOOPBACK, PUBLIC, address("fe80::1", 64, "eth0"), PRIVATE);

  @Test
  void privateAddressComesBeforePublicOne() {
    var choice = choose(LOOPBACK, PUBLIC, PRIVATE);

    assertThat(choice).isEqualTo(new AddressChoice(PRIVATE, "private address of eth0", false));
  }

  @Test
  void interfaceOfTheDefaultRouteComesFirst() {
    var routed = new MachineAddress(ip("fd00::7"), 64, "wg0", true, true);

    assertThat(choose(PRIVATE, routed).address()).isEqualTo(routed);
  }

  @Test
  void ipv4ComesBeforeIpv6AndThenTheShorterPrefix() {
    var ipv6 = address("fd00::7", 8, "eth0");
    var shorter = address("10.0.0.7", 8, "eth2");

    assertThat(choose(ipv6, PRIVATE, shorter).address()).isEqualTo(shorter);
    assertThat(choose(ipv6, PRIVATE).address()).isEqualTo(PRIVATE);
    assertThat(choose(ipv6).address()).isEqualTo(ipv6);
  }

  @Test
  void interfacesThatAreDownDoNotCount() {
    var down = new MachineAddress(ip("10.0.0.7"), 8, "eth2", false, true);

    assertThat(choose(down, PRIVATE).address()).isEqualTo(PRIVATE);
    assertThat(AddressChoice.of(List.of(down))).isEmpty();
    assertThat(AddressChoice.rejections(List.of(down, LOOPBACK)))
        .containsExactly(
            "10.0.0.7 of eth2 (interface is down)",
            "127.0.0.1 of lo (not reachable from elsewhere)");
  }

  @Test
  void machineWithOnlyAPublicAddressAnnouncesIt() {
    var choice = choose(LOOPBACK, PUBLIC);

    assertThat(choice)
        .isEqualTo(
            new AddressChoice(
                PUBLIC, "public address, since there is no private one, of eth1", true));
  }

  @Test
  void carrierGradeNatIsPrivate() {
    var carrier = address("100.64.3.4", 10, "rmnet0");

    assertThat(choose(LOOPBACK, PUBLIC, carrier))
        .isEqualTo(new AddressChoice(carrier, "private address of rmnet0", false));
  }

  @Test
  void machineWithOnlyLinkLocalAddressesAnnouncesLoopback() {
    var choice =
        choose(address("169.254.3.4", 16, "eth0"), address("fe80::1", 64, "eth0"), LOOPBACK);

    assertThat(choice)
        .isEqualTo(
            new AddressChoice(LOOPBACK, "loopback address, since there is no other, of lo", true));
  }

  @Test
  void podsWithReservedAddressesAnnounceThem() {
    var pod = new MachineAddress(ip("240.10.0.5"), 24, "eth0", true, true);

    assertThat(choose(LOOPBACK, pod)).isEqualTo(new AddressChoice(pod, "address of eth0", false));
    assertThat(choose(LOOPBACK, address("240.10.0.5", 24, "eth0")).address().interfaceName())
        .isEqualTo("eth0");
  }

  @Test
  void anyAddressOfTheDefaultRouteIsBetterThanLoopback() {
    var lab = new MachineAddress(ip("203.0.113.7"), 24, "eth0", true, true);

    assertThat(choose(LOOPBACK, lab).address()).isEqualTo(lab);
  }

  @ParameterizedTest
  @CsvSource({
    "192.168.1.0/24, eth0",
    "eth1, eth1",
    "ETH1, eth1",
    "8.8.4.4, eth1",
    "10.0.0.0/8;192.168.0.0/16, eth0",
    "127.0.0.0/8, lo"
  })
  void aNetworkOrAnInterfaceDecides(String networks, String interfaceName) {
    var choice = AddressChoice.within(List.of(networks.split(";")), MACHINE).orElseThrow();

    assertThat(choice.address().interfaceName()).isEqualTo(interfaceName);
    assertThat(choice.fallback()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"10.0.0.0/8", "eth2", "eth", "fe80::/10"})
  void aNetworkThatThisMachineIsNotInFitsNothing(String network) {
    assertThat(AddressChoice.within(List.of(network), MACHINE)).isEmpty();
  }

  @Test
  void thisMachineHasAnAddress() {
    var all = MachineAddress.all();

    assertThat(all).extracting(a -> a.ip().length).isSubsetOf(4, 16);
    assertThat(AddressChoice.of(all)).isPresent();
  }

  @Test
  void privateMeansABlockOfRfc6890() {
    assertThat(
            List.of(
                "10.1.1.1",
                "172.31.255.255",
                "192.168.0.1",
                "100.127.0.1",
                "127.0.0.1",
                "fd00::1",
                "::1"))
        .allMatch(text -> AddressChoice.isPrivate(ip(text)));
    assertThat(List.of("8.8.8.8", "172.32.0.1", "100.128.0.1", "11.0.0.1", "2a00:1450::1"))
        .noneMatch(text -> AddressChoice.isPrivate(ip(text)));
    assertThat(AddressChoice.isPrivate(IpAddress.mapped(ip("10.1.1.1")))).isTrue();
    assertThat(AddressChoice.isPrivate(IpAddress.mapped(ip("8.8.8.8")))).isFalse();
  }

  private static AddressChoice choose(MachineAddress... addresses) {
    return AddressChoice.of(List.of(addresses)).orElseThrow();
  }

  private static MachineAddress address(String ip, int prefix, String name) {
    return new MachineAddress(ip(ip), prefix, name, true, false);
  }

  private static byte[] ip(String text) {
    return IpAddress.parse(text);
  }
}
