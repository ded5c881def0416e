package io.memberlist.spring.internal.node;

import static io.memberlist.spring.internal.node.Nodes.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.memberlist.Config;
import io.memberlist.Keyring;
import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.NodeState;
import io.memberlist.internal.net.IpAddress;
import io.memberlist.internal.net.MachineAddress;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.autoconfigure.MemberlistConfigCustomizer;
import io.memberlist.spring.autoconfigure.MemberlistConnectionDetails;
import io.memberlist.spring.autoconfigure.SeedProvider;
import io.memberlist.spring.event.EventOrigin;
import io.memberlist.spring.event.NodeJoinedEvent;
import io.memberlist.spring.internal.node.join.Seeds;
import io.memberlist.spring.internal.seeds.MemberlistJdbcAutoConfiguration;
import io.memberlist.spring.test.AllFeatures;
import io.memberlist.spring.test.Ports;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;

/** Without a key, a node stays on its machine or does not start. */
@Tag("sockets")
class ExposureTest {

  private static final String KEY = "secret-key=" + AllFeatures.KEY;
  private static final String TRUSTED = "trusted-network=true";

  @TempDir private Path folder;

  /** The node is not started, so no test here contacts the seeds that it names. */
  private static ApplicationContextRunner application(String settings) {
    var runner =
        new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(MemberlistAutoConfiguration.class))
            .withPropertyValues("memberlist.auto-startup=false");
    for (var setting : settings.replace("KEY", KEY).split(" ", -1)) {
      runner = setting.isEmpty() ? runner : runner.withPropertyValues("memberlist." + setting);
    }
    return runner;
  }

  private static ApplicationContextRunner running(String settings) {
    return application("auto-startup=true keep-alive=false leave.propagation-delay=0 " + settings);
  }

  private static Memberlist node(ApplicationContext context) {
    return context.getBean(Memberlist.class);
  }

  private static void assertBinds(ApplicationContextRunner application, String address) {
    application.run(context -> assertThat(node(context).config().bindAddr()).isEqualTo(address));
  }

  private static void assertRefused(ApplicationContextRunner application, String... words) {
    application.run(context ->
        assertThat(context)
            .getFailure()
            .isInstanceOf(UnprotectedNodeException.class)
            .hasMessageContainingAll(words)
            .hasMessageNotContaining(AllFeatures.KEY));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''                                                | 127.0.0.1
          bind-addr= advertise-addr= join.seeds=            | 127.0.0.1
          join.seeds=localhost:7946                         | 127.0.0.1
          join.seeds=127.0.0.1:7946,localhost:7947          | 127.0.0.1
          join.seeds=[::1]:7946,[::1]:7947                  | ::1
          join.seeds=[::1]:7946,localhost:7947              | 127.0.0.1
          join.seeds=127.0.1.1                              | 127.0.1.1
          advertise-addr=127.0.0.2                          | 127.0.0.2
          KEY gossip-verify-incoming=false                  | 127.0.0.1
          bind-addr=127.0.0.3 join.seeds=10.0.0.7           | 127.0.0.3
          standalone=true bind-addr=0.0.0.0 join.seeds=a    | 127.0.0.1
          """)
  void itStaysOnLoopback(String settings, String address) {
    assertBinds(application(settings), address);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          join.seeds=10.0.0.7                           | 'memberlist.join.seeds' has 10.0.0.7
          join.seeds=localhost,orders                   | 'memberlist.join.seeds' has orders
          join.seeds=orders.shop.svc.cluster.local      | has orders.shop.svc.cluster.local
          join.seeds=orders secret=misspelt             | has no key
          bind-addr=0.0.0.0                             | would listen on 0.0.0.0
          bind-addr=::                                  | would listen on ::
          bind-addr=10.0.0.5                            | would listen on 10.0.0.5
          advertise-addr=10.0.0.5                       | 'memberlist.advertise-addr' is 10.0.0.5
          advertise-network=eth1                        | 'memberlist.advertise-network' is set
          cidrs-allowed=10.0.0.0/8                      | 'memberlist.cidrs-allowed' is set
          """,
      quoteCharacter = '"')
  void settingsForOtherMachinesNeedAKeyOrATrustedNetwork(String settings, String reason) {
    assertRefused(application(settings), reason, "memberlist.secret-key", TRUSTED);

    for (var remedy : List.of(KEY, TRUSTED)) {
      application(settings + " " + remedy)
          .run(context -> assertThat(node(context).config().bindAddr()).isNotEqualTo("127.0.0.1"));
    }
  }

  @ParameterizedTest
  @CsvSource({"'', [::1]", "[::1], ''", "127.0.0.2, ''", "127.0.0.2, [::1]"})
  void twoInstancesDoNotShareAPortOnDifferentLoopbackAddresses(String first, String second) {
    assumeTrue(canListenOn(first) && canListenOn(second), "needs further loopback addresses");
    int port = Ports.free();

    withSeed(first, port)
        .run(one -> {
          assertThat(one).hasNotFailed();
          withSeed(second, port)
              .run(two ->
                  assertThat(two)
                      .getFailure()
                      .hasStackTraceContaining(port + " on 127.0.0.1 is already in use"));
        });

    withSeed(second, port).run(alone -> assertThat(alone).hasNotFailed());
  }

  @Test
  void anInstanceOnAnotherLoopbackAddressRestartsAndIsJoined() {
    assumeTrue(canListenOn("[::1]"), "needs IPv6");
    int port = Ports.free();

    withSeed("[::1]", port)
        .run(one -> {
          node(one).shutdown();
          node(one).start();
          running("name=two bind-port=0 join.seeds=[::1]:" + port)
              .run(two -> await().until(() -> node(two).numMembers() == 2));
        });
  }

  private static boolean canListenOn(String host) {
    var ip = IpAddress.parse(host.replaceAll("[\\[\\]]", ""));
    return ip == null || MachineAddress.canBind(IpAddress.inetAddress(ip));
  }

  private static ApplicationContextRunner withSeed(String host, int port) {
    return running(
        "bind-port=" + port + (host.isEmpty() ? "" : " join.seeds=" + host + ":" + port));
  }

  @ParameterizedTest
  @ValueSource(strings = {KEY, TRUSTED})
  void aProtectedNodeListensOnAllAddresses(String protection) {
    assertBinds(application(protection), "0.0.0.0");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void switchingEncryptionOnNeedsATrustedNetworkUntilTheLastRestart(boolean outgoing) {
    var restart =
        "KEY join.seeds=orders gossip-verify-incoming=false gossip-verify-outgoing=" + outgoing;

    assertRefused(application(restart), "gossip-verify-incoming", TRUSTED, "last restart");
    assertBinds(application(restart + " " + TRUSTED), "0.0.0.0");
  }

  @Test
  void seedsFromBeansMayLeadAnywhere() {
    assertRefused(application("").withBean(SeedProvider.class, () -> List::of), "SeedProvider");
    assertRefused(
        application("")
            .withBean(MemberlistConnectionDetails.class, () -> () -> List.of("localhost:32768")),
        "MemberlistConnectionDetails");
  }

  @Test
  void theSeedTableMayLeadAnywhere() {
    var table =
        application("join.jdbc.enabled=true")
            .withConfiguration(AutoConfigurations.of(MemberlistJdbcAutoConfiguration.class))
            .withBean(DataSource.class, JdbcDataSource::new);

    assertRefused(table, "memberlist.join.jdbc");
  }

  @Test
  void lazyInitializationSkipsNoCheck() {
    assertRefused(
        application("join.seeds=orders")
            .withInitializer(context ->
                context.addBeanFactoryPostProcessor(
                    new LazyInitializationBeanFactoryPostProcessor())),
        "orders");
  }

  private ApplicationContextRunner withSavedPeer(String line) throws IOException {
    var file = Files.writeString(folder.resolve("peers"), line + "\n");
    return application("").withPropertyValues("memberlist.rejoin.peers-file=" + file);
  }

  @Test
  void aSavedPeerOnAnotherMachineFailsTheStart() throws IOException {
    assertRefused(withSavedPeer("b/203.0.113.9:7946"), "peers-file", "b/203.0.113.9:7946");
  }

  @Test
  void aSavedPeerAtAnAddressOfThisMachineIsLookedForOnLoopback() throws IOException {
    withSavedPeer("b/" + ownAddress().getHostAddress() + ":7947")
        .run(context ->
            assertThat(context.getBean(Seeds.class).forJoin())
                .containsExactly("b/former+127.0.0.1:7947"));
  }

  @Test
  void theApplicationsOwnBeansAreCheckedButNeverRewritten() {
    var open = Config.lan().name("own").build();
    var closed = open.toBuilder().secretKey(Keyring.parseKey(AllFeatures.KEY)).build();

    assertRefused(
        application("KEY").withBean("mine", Config.class, () -> open), "Config bean 'mine'");
    assertRefused(
        application("standalone=true")
            .withBean("mine", Memberlist.class, () -> Memberlist.of(open)),
        "Memberlist bean 'mine'");
    assertBinds(application("").withBean(Config.class, () -> closed), "0.0.0.0");
    assertBinds(application(TRUSTED).withBean(Config.class, () -> open), "0.0.0.0");
  }

  @Test
  void anEmptyKeyringIsNoKeyThatTheApplicationsOwnNodeIgnores() {
    var open = Config.lan().name("own").build();

    assertBinds(
        application(TRUSTED)
            .withBean(Config.class, () -> open)
            .withBean(Keyring.class, Keyring::empty),
        "0.0.0.0");
  }

  @Test
  void customizersCount() {
    MemberlistConfigCustomizer key = config -> config.keyring(keyring());
    MemberlistConfigCustomizer noKey = config -> config.keyring(Keyring.empty());
    MemberlistConfigCustomizer address = config -> config.bindAddr("10.0.0.5");

    assertBinds(application("").withBean(MemberlistConfigCustomizer.class, () -> key), "0.0.0.0");
    assertBinds(
        application("KEY").withBean(MemberlistConfigCustomizer.class, () -> noKey), "127.0.0.1");
    var withAddress = application("").withBean(MemberlistConfigCustomizer.class, () -> address);
    assertRefused(withAddress, "10.0.0.5");
    assertBinds(withAddress.withPropertyValues("memberlist.standalone=true"), "127.0.0.1");
  }

  @Test
  void aCustomizersRejoinSeedsMayLeadAnywhere() {
    MemberlistConfigCustomizer seeds = config -> config.rejoinSeeds(() -> List.of("orders"));
    var application = application("").withBean(MemberlistConfigCustomizer.class, () -> seeds);

    assertRefused(application, "rejoinSeeds");
    assertBinds(application.withPropertyValues("memberlist." + KEY), "0.0.0.0");
  }

  @Test
  @ExtendWith(OutputCaptureExtension.class)
  void aLoopbackSeedThatLeadsToOtherMachinesIsOneError(CapturedOutput output) {
    application(TRUSTED).run(context -> joins(context, "trusted", "203.0.113.7"));
    application("join.seeds=localhost")
        .run(context -> {
          joins(context, "agent", "127.0.0.1");
          joins(context, "first", "203.0.113.8");
          joins(context, "second", "203.0.113.9");
        });

    assertThat(output.getAll().lines().filter(line -> line.contains("on another machine")))
        .singleElement()
        .asString()
        .contains("ERROR", "first is at 203.0.113.8:7946", "memberlist." + TRUSTED);
  }

  private static void joins(ApplicationContext context, String name, String address) {
    var ip = IpAddress.parse(address);
    var member =
        new Node(
            name,
            ip,
            7946,
            new byte[0],
            NodeState.ALIVE,
            1,
            Instant.EPOCH,
            Node.Versions.NONE,
            null);
    var origin = new EventOrigin(node(context), 1, Instant.EPOCH);
    context.publishEvent(new NodeJoinedEvent(origin, member, null));
  }

  @Test
  void aKeyThatComesAfterTheAddressWasChosenIsExplained() {
    var late = application("join.seeds=orders").withBean("late", LateKey.class);

    assertRefused(late, "no key yet", "memberlist.bind-addr=0.0.0.0");
    assertBinds(late.withPropertyValues("memberlist.bind-addr=0.0.0.0"), "0.0.0.0");
  }

  static class LateKey {
    LateKey(Config config) {
      config.keyring().add(Keyring.parseKey(AllFeatures.KEY));
    }
  }

  private static Keyring keyring() {
    return Keyring.of(Keyring.parseKey(AllFeatures.KEY));
  }

  @Test
  void instancesOnOneMachineFormAClusterWithoutAKey() {
    running("bind-port=0")
        .run(first ->
            running("bind-port=0 join.seeds=localhost:" + node(first).config().bindPort())
                .run(second -> await().until(() -> node(first).numMembers() == 2)));
  }

  private static void assertFree(InetSocketAddress address) throws IOException {
    new ServerSocket(address.getPort(), 1, address.getAddress()).close();
  }

  private static InetAddress ownAddress() {
    return MachineAddress.all().stream()
        .filter(MachineAddress::up)
        .map(address -> IpAddress.inetAddress(address.ip()))
        .filter(ip -> ip instanceof Inet4Address && !ip.isLoopbackAddress())
        .filter(ip -> !MachineAddress.isOfUnreachableTunnel(ip))
        .findFirst()
        .orElseGet(() -> abort("this machine has loopback addresses only"));
  }
}
