package io.memberlist.internal.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.memberlist.Config;
import io.memberlist.internal.log.Logs;
import io.memberlist.internal.net.IpAddress;
import io.memberlist.internal.net.MachineAddress;
import io.memberlist.internal.node.StreamFailedException;
import io.memberlist.transport.Address;
import io.memberlist.transport.AdvertisedAddress;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** A machine whose default route leads elsewhere than to the cluster, as with Vagrant and Swarm. */
class AddressMonitorTest {

  private final Machine machine = new Machine();
  private final Cluster cluster = new Cluster();

  AddressMonitorTest() {
    machine.add("127.0.0.1/8", "lo", false);
    machine.add("10.0.2.15/24", "eth0", true);
    machine.add("192.168.56.11/24", "eth1", false);
  }

  @Test
  void theAddressByWhichASeedIsReachedReplacesTheGuess() throws Exception {
    var addressMonitor = start(c -> c);

    addressMonitor.prepareToAdvertise(at("192.168.56.10"), true);

    assertThat(text(addressMonitor)).isEqualTo("192.168.56.11");
    assertThat(addressMonitor.get().port()).isEqualTo(7946);
    assertThat(cluster.moves).containsExactly("192.168.56.11");
  }

  @Test
  void theAddressIsPolledOnlyWhileItIsAGuessOrNobodyElseWouldMissIt() throws Exception {
    var addressMonitor = start(c -> c);
    assertThat(addressMonitor.needsPolling()).as("a guess").isTrue();

    addressMonitor.prepareToAdvertise(at("192.168.56.10"), true);
    assertThat(addressMonitor.needsPolling()).as("alone").isTrue();

    cluster.others.add("192.168.56.10");
    assertThat(addressMonitor.needsPolling()).as("in a cluster").isFalse();
    assertThat(start(c -> c.advertiseAddr("10.0.2.15")).needsPolling()).as("configured").isFalse();
  }

  @Test
  void aSeedThatIsDownShowsTheNetworkAsWell() throws Exception {
    var addressMonitor = start(c -> c);

    addressMonitor.prepareToAdvertise(at("192.168.56.10"), false);

    assertThat(text(addressMonitor)).isEqualTo("192.168.56.11");
  }

  @Test
  void aSeedOnTheSameMachineShowsNothing() throws Exception {
    var addressMonitor = start(c -> c);

    addressMonitor.prepareToAdvertise(at("127.0.0.1"), true);

    assertThat(text(addressMonitor)).isEqualTo("10.0.2.15");
  }

  @Test
  void whatOthersKnowAlreadyStays() throws Exception {
    var addressMonitor = start(c -> c);
    addressMonitor.prepareToAdvertise(at("10.0.2.2"), true);
    addressMonitor.prepareToAdvertise(at("192.168.56.10"), true);
    cluster.others.add("10.0.2.2");
    addressMonitor.prepareToAdvertise(at("192.168.56.10"), true);

    assertThat(text(addressMonitor)).isEqualTo("10.0.2.15");
    assertThat(cluster.moves).isEmpty();
  }

  @Test
  void guestsOfThisMachineDoNotChangeWhatTheRestIsTold() throws Exception {
    machine.add("172.17.0.1/16", "docker0", false);
    machine.bridges.add("172.17.0.1");
    var addressMonitor = start(c -> c);

    addressMonitor.prepareToAdvertise(at("172.17.0.2"), true);

    assertThat(text(addressMonitor)).isEqualTo("10.0.2.15");
  }

  @Test
  void whatIsConfiguredStays() throws Exception {
    for (UnaryOperator<Config.Builder> settings :
        List.<UnaryOperator<Config.Builder>>of(
            c -> c.advertiseAddr("10.0.2.15"),
            c -> c.bindAddr("10.0.2.15"),
            c -> c.advertiseNetwork("eth0"))) {
      var addressMonitor = start(settings);

      addressMonitor.prepareToAdvertise(at("192.168.56.10"), true);

      assertThat(text(addressMonitor)).isEqualTo("10.0.2.15");
    }
  }

  @Test
  void aLoopbackAddressIsNeverToldToAnotherMachine() {
    var addressMonitor = start(c -> c.advertiseAddr("127.0.0.1"));

    assertThatThrownBy(() -> addressMonitor.prepareToAdvertise(at("192.168.56.10"), true))
        .isInstanceOfSatisfying(
            StreamFailedException.class,
            e ->
                assertThat(e.apiException())
                    .hasMessageContaining("127.0.0.1")
                    .hasMessageContaining("memberlist.advertise-addr"));
  }

  /** With another advertised address it would join, and then get no probes. */
  @Test
  void aNodeThatListensOnLoopbackIsToldToChangeItsBindAddress() {
    var addressMonitor = start(c -> c.bindAddr("127.0.0.1"));

    assertThatThrownBy(() -> addressMonitor.prepareToAdvertise(at("192.168.56.10"), true))
        .isInstanceOfSatisfying(
            StreamFailedException.class,
            e ->
                assertThat(e.apiException())
                    .hasMessageContainingAll("memberlist.bind-addr", "127.0.0.1", "0.0.0.0")
                    .hasMessageNotContaining("advertise"));
  }

  @Test
  void aNodeThatStartedBeforeTheNetworkAnnouncesTheAddressThatCame() throws Exception {
    machine.addresses.removeIf(address -> !address.interfaceName().equals("lo"));
    var addressMonitor = start(c -> c);
    assertThat(text(addressMonitor)).isEqualTo("127.0.0.1");

    machine.add("10.0.0.7/24", "eth0", true);

    assertThat(addressMonitor.needsCheck()).isTrue();
    check(addressMonitor, 2);
    assertThat(text(addressMonitor)).isEqualTo("10.0.0.7");
  }

  @Test
  void aNodeThatStartedBeforeTheNetworkWaitsForTheOneThatIsAskedFor() {
    machine.addresses.removeIf(address -> !address.interfaceName().equals("lo"));
    var addressMonitor = start(c -> c.advertiseNetwork("192.168.0.0/16"));

    machine.add("10.0.2.15/24", "eth0", true);
    check(addressMonitor, 2);
    assertThat(text(addressMonitor)).isEqualTo("127.0.0.1");

    machine.add("192.168.56.11/24", "eth1", false);
    check(addressMonitor, 2);
    assertThat(text(addressMonitor)).isEqualTo("192.168.56.11");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "192.168.0.0/16"})
  void nobodyIsToldAnAddressThatIsBeingChanged(String network) {
    machine.addresses.removeIf(address -> !address.interfaceName().equals("lo"));
    var addressMonitor = start(c -> c.advertiseNetwork(network));
    var telling = new Thread(() -> addressMonitor.prepareToAdvertise(at("192.168.56.10"), true));
    cluster.whileMoving =
        () -> {
          telling.start();
          await().until(() -> !telling.isAlive() || telling.getState() == Thread.State.WAITING);
          assertThat(telling.isAlive()).isTrue();
        };

    machine.add("192.168.56.11/24", "eth1", false);
    check(addressMonitor, 2);

    assertThat(cluster.moves).containsExactly("192.168.56.11");
    await().until(() -> !telling.isAlive());
  }

  @Test
  void anAddressThatIsGoneIsReplacedByOneThatReachesTheOthers() throws Exception {
    var addressMonitor = start(c -> c);
    addressMonitor.prepareToAdvertise(at("192.168.56.10"), true);
    cluster.others.add("192.168.56.10");
    assertThat(addressMonitor.needsCheck()).isFalse();

    machine.remove("192.168.56.11");
    machine.add("192.168.56.77/24", "eth1", false);
    assertThat(addressMonitor.needsCheck()).isTrue();
    check(addressMonitor, 2);

    assertThat(text(addressMonitor)).isEqualTo("192.168.56.77");
    assertThat(cluster.moves).containsExactly("192.168.56.11", "192.168.56.77");
  }

  @Test
  void whatWasTakenInAHurryIsReplacedWhenTheNetworkIsBack() throws Exception {
    var addressMonitor = start(c -> c);
    addressMonitor.prepareToAdvertise(at("192.168.56.10"), true);
    cluster.others.add("192.168.56.10");

    machine.remove("192.168.56.11");
    check(addressMonitor, 2);
    machine.add("192.168.56.77/24", "eth1", false);
    assertThat(addressMonitor.needsCheck()).isTrue();
    check(addressMonitor, 2);

    assertThat(cluster.moves).containsExactly("192.168.56.11", "10.0.2.15", "192.168.56.77");
  }

  @Test
  void withoutAnyWayToTheOthersTheAddressStays() {
    machine.remove("192.168.56.11");
    var addressMonitor = start(c -> c);
    cluster.others.add("10.0.2.2");

    machine.remove("10.0.2.15");
    machine.add("172.17.0.1/16", "docker0", false);
    check(addressMonitor, 20);

    assertThat(cluster.moves).isEmpty();
  }

  @Test
  void anAddressThatIsRenewedStays() {
    var addressMonitor = start(c -> c);
    cluster.others.add("10.0.2.2");

    machine.remove("10.0.2.15");
    check(addressMonitor, 1);
    machine.add("10.0.2.15/24", "eth0", true);
    check(addressMonitor, 1);

    assertThat(cluster.moves).isEmpty();
  }

  @Test
  void aNetworkThatIsAskedForIsKeptWhenTheAddressChanges() {
    var addressMonitor = start(c -> c.advertiseNetwork("192.168.0.0/16"));
    cluster.others.add("10.0.2.2");
    assertThat(text(addressMonitor)).isEqualTo("192.168.56.11");

    machine.remove("192.168.56.11");
    machine.add("192.168.56.77/24", "eth1", false);
    check(addressMonitor, 2);

    assertThat(text(addressMonitor)).isEqualTo("192.168.56.77");
  }

  @Test
  void aNodeThatIsAloneFollowsABetterNetworkThatComesLater() {
    machine.remove("10.0.2.15");
    var addressMonitor = start(c -> c);
    assertThat(text(addressMonitor)).isEqualTo("192.168.56.11");
    check(addressMonitor, 1);
    assertThat(cluster.moves).isEmpty();

    machine.add("10.0.2.15/24", "eth0", true);
    check(addressMonitor, 2);

    assertThat(cluster.moves).containsExactly("10.0.2.15");
  }

  @Test
  void anAddressThatTheClusterRefusesIsNotTaken() throws Exception {
    var addressMonitor = start(c -> c.cidrsAllowed(List.of("10.0.0.0/8")));

    addressMonitor.prepareToAdvertise(at("192.168.56.10"), true);

    assertThat(text(addressMonitor)).isEqualTo("10.0.2.15");
    assertThat(cluster.moves).isEmpty();
  }

  @Test
  void thatNobodyCanReachTheNodeAnyMoreIsSaidOnce() {
    var logger = (Logger) LoggerFactory.getLogger("io.memberlist.transport");
    var lines = new ListAppender<ILoggingEvent>();
    lines.start();
    logger.addAppender(lines);
    try {
      var addressMonitor = start(c -> c);
      cluster.others.add("10.0.2.2");
      machine.addresses.removeIf(address -> !address.interfaceName().equals("lo"));
      check(addressMonitor, 100);
    } finally {
      logger.detachAppender(lines);
    }

    assertThat(lines.list)
        .singleElement()
        .satisfies(line -> {
          assertThat(line.getLevel()).isEqualTo(Level.ERROR);
          assertThat(line.getFormattedMessage())
              .contains("10.0.2.15", "this node is unreachable", "memberlist.advertise-addr");
        });
  }

  /** The machine is a laptop with Wi-Fi, whose seed is localhost. */
  private void laptop() {
    machine.remove("10.0.2.15");
    cluster.onlyLoopbackSeeds = true;
  }

  /** The VPN carries all traffic, and the laptop cannot reach its own addresses in it. */
  private void connectVpn() {
    machine.add("10.8.0.6/32", "utun4", true);
    machine.add("fd00:0:0:0:0:0:0:6/64", "utun4", true);
    machine.unreachableTunnels.addAll(List.of("10.8.0.6", "fd00:0:0:0:0:0:0:6"));
  }

  @Test
  void aLaptopLeavesTheAddressOfAVpnThatItCannotReachAndSaysWhyOnce() {
    laptop();
    connectVpn();
    var addressMonitor = start(c -> c);
    var logger = (Logger) LoggerFactory.getLogger("io.memberlist.transport");
    var level = logger.getLevel();
    var lines = new ListAppender<ILoggingEvent>();
    lines.start();
    logger.addAppender(lines);
    logger.setLevel(Level.INFO);
    try {
      addressMonitor.prepareToAdvertise(at("127.0.0.1"), false);
      assertThat(text(addressMonitor)).isEqualTo("192.168.56.11");
      addressMonitor.prepareToAdvertise(at("10.8.0.6"), false);
      check(addressMonitor, 3);
      cluster.others.add("10.8.0.6");
      check(addressMonitor, 3);
    } finally {
      logger.setLevel(level);
      logger.detachAppender(lines);
    }

    assertThat(cluster.moves).containsExactly("192.168.56.11");
    assertThat(lines.list)
        .extracting(ILoggingEvent::getFormattedMessage)
        .filteredOn(line -> line.contains("cannot reach its own address 10.8.0.6"))
        .singleElement()
        .asString()
        .contains("VPN");
  }

  @Test
  void aVpnThatIsConnectedLaterIsNotFollowed() {
    laptop();
    var addressMonitor = start(c -> c);

    connectVpn();
    check(addressMonitor, 3);

    assertThat(cluster.moves).isEmpty();
  }

  @Test
  void aLaptopWithNothingButTheVpnTakesLoopback() {
    laptop();
    machine.remove("192.168.56.11");
    connectVpn();
    var addressMonitor = start(c -> c);

    addressMonitor.prepareToAdvertise(at("127.0.0.1"), false);
    check(addressMonitor, 3);

    assertThat(cluster.moves).containsExactly("127.0.0.1");
  }

  @Test
  void aTunnelStaysIfItIsAskedForOrAnswersOrASeedIsElsewhere() {
    laptop();
    connectVpn();
    assertThat(afterLocalJoin(c -> c.advertiseAddr("10.8.0.6"))).isEqualTo("10.8.0.6");
    assertThat(afterLocalJoin(c -> c.advertiseNetwork("utun4"))).isEqualTo("10.8.0.6");
    assertThat(afterLocalJoin(c -> c.cidrsAllowed(List.of("10.0.0.0/8")))).isEqualTo("10.8.0.6");

    cluster.onlyLoopbackSeeds = false;
    assertThat(afterLocalJoin(c -> c)).isEqualTo("10.8.0.6");

    cluster.onlyLoopbackSeeds = true;
    machine.unreachableTunnels.clear();
    assertThat(afterLocalJoin(c -> c)).isEqualTo("10.8.0.6");
  }

  private String afterLocalJoin(UnaryOperator<Config.Builder> settings) {
    var addressMonitor = start(settings);
    addressMonitor.prepareToAdvertise(at("127.0.0.1"), true);
    check(addressMonitor, addressMonitor.needsCheck() ? 3 : 0);
    return text(addressMonitor);
  }

  @Test
  void aPeerThatConnectsThroughTheTunnelIsToldItsAddress() {
    laptop();
    connectVpn();
    var addressMonitor = start(c -> c);
    addressMonitor.prepareToAdvertise(at("127.0.0.1"), true);

    addressMonitor.prepareToAdvertise(at("10.20.0.9"), true);
    addressMonitor.prepareToAdvertise(at("127.0.0.1"), true);

    assertThat(text(addressMonitor)).isEqualTo("10.8.0.6");
  }

  private static void check(AddressMonitor addressMonitor, int times) {
    for (int i = 0; i < times; i++) {
      addressMonitor.check();
    }
  }

  /** As the engine does: the transport's or the configured address comes first. */
  private AddressMonitor start(UnaryOperator<Config.Builder> settings) {
    var config = settings.apply(Config.lan().name("a")).build();
    var guess = AddressMonitor.guess(config, machine::addresses);
    var ip =
        config.advertiseAddr() != null
            ? config.advertiseAddr()
            : guess == null ? config.bindAddr() : IpAddress.text(guess);
    var first = new AdvertisedAddress(ip(ip).getAddress(), 7946, "at first");
    return new AddressMonitor(config, first, guess, machine, cluster, new Logs(System::nanoTime));
  }

  /** Until then it may wait for the network of a container, or for a network that is misspelt. */
  @Test
  void aNodeWithoutTheNetworkThatItIsToAnnounceSaysSo() {
    var config = Config.lan().name("a").advertiseNetwork("203.0.113.0/24", "eth77").build();
    var loopback = new AdvertisedAddress(new byte[] {127, 0, 0, 1}, 7946, "the only one");
    var logger = (Logger) LoggerFactory.getLogger("io.memberlist.transport");
    var lines = new ListAppender<ILoggingEvent>();
    lines.start();
    logger.addAppender(lines);
    try {
      InitialAddress.logStart(config, loopback, new Logs(System::nanoTime));
    } finally {
      logger.detachAppender(lines);
    }

    assertThat(lines.list)
        .filteredOn(line -> line.getLevel() == Level.WARN)
        .extracting(ILoggingEvent::getFormattedMessage)
        .containsExactly(
            "Announcing 127.0.0.1:7946 until this machine has an address in advertiseNetwork"
                + " (memberlist.advertise-network) 203.0.113.0/24, eth77");
  }

  private static String text(AddressMonitor addressMonitor) {
    return IpAddress.text(addressMonitor.get().ip());
  }

  private static Address at(String ip) {
    return new Address(IpAddress.socketAddress(ip(ip).getAddress(), 7946), null);
  }

  private static InetAddress ip(String text) {
    return IpAddress.inetAddress(Objects.requireNonNull(IpAddress.parse(text)));
  }

  /** Routes lead to networks of 24 bits, and the rest through the default route. */
  private static final class Machine extends AddressMonitor.Machine {
    final List<MachineAddress> addresses = new ArrayList<>();
    final List<String> bridges = new ArrayList<>();
    final List<String> unreachableTunnels = new ArrayList<>();

    void add(String cidr, String interfaceName, boolean defaultRoute) {
      var parts = cidr.split("/", -1);
      addresses.add(
          new MachineAddress(
              ip(parts[0]).getAddress(),
              Integer.parseInt(parts[1]),
              interfaceName,
              true,
              defaultRoute));
    }

    void remove(String ip) {
      addresses.removeIf(address -> Arrays.equals(address.ip(), ip(ip).getAddress()));
    }

    @Override
    public List<MachineAddress> addresses() {
      return List.copyOf(addresses);
    }

    @Override
    public @Nullable InetAddress sourceFor(InetAddress target) {
      var to = target.getAddress();
      if (target.isLoopbackAddress()) {
        return null;
      }
      return addresses.stream()
          .filter(a -> a.defaultRoute() || Arrays.equals(a.ip(), 0, 3, to, 0, 3))
          .min((a, b) -> Boolean.compare(a.defaultRoute(), b.defaultRoute()))
          .map(a -> IpAddress.inetAddress(a.ip()))
          .orElse(null);
    }

    @Override
    public boolean hasAddress(InetAddress address) {
      return address.isLoopbackAddress()
          || addresses.stream().anyMatch(a -> Arrays.equals(a.ip(), address.getAddress()));
    }

    @Override
    public boolean isBridge(InetAddress address) {
      return bridges.contains(address.getHostAddress());
    }

    @Override
    public boolean isUnreachableTunnel(InetAddress address) {
      return unreachableTunnels.contains(address.getHostAddress());
    }
  }

  private static final class Cluster implements AddressMonitor.Cluster {
    final List<String> others = new ArrayList<>();
    final List<String> moves = new ArrayList<>();
    Runnable whileMoving = () -> {};
    boolean onlyLoopbackSeeds;

    @Override
    public boolean hasOnlyLoopbackSeeds() {
      return onlyLoopbackSeeds;
    }

    @Override
    public boolean isAlone() {
      return others.isEmpty();
    }

    @Override
    public List<InetAddress> peerAddresses() {
      return others.stream().map(AddressMonitorTest::ip).toList();
    }

    @Override
    public void moveTo(AdvertisedAddress to) {
      moves.add(IpAddress.text(to.ip()));
      whileMoving.run();
    }
  }

  @Test
  void anAddressThatIsBrieflyGoneTwiceIsKept() throws Exception {
    var addressMonitor = start(c -> c);
    addressMonitor.prepareToAdvertise(at("192.168.56.10"), true);
    cluster.others.add("192.168.56.10");

    for (int renewal = 0; renewal < 2; renewal++) {
      machine.remove("192.168.56.11");
      addressMonitor.check();
      machine.add("192.168.56.11/24", "eth1", false);
      assertThat(addressMonitor.needsCheck()).isTrue();
      addressMonitor.check();
    }

    assertThat(cluster.moves).containsExactly("192.168.56.11");
    assertThat(addressMonitor.needsCheck()).isFalse();
  }
}
