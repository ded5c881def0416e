package io.memberlist.spring.internal.node;

import io.memberlist.Config;
import io.memberlist.Keyring;
import io.memberlist.Memberlist;
import io.memberlist.MemberlistException;
import io.memberlist.TransportBindException;
import io.memberlist.internal.net.CurrentSeeds;
import io.memberlist.internal.net.IpAddress;
import io.memberlist.internal.net.Seed;
import io.memberlist.spring.autoconfigure.MemberlistConnectionDetails;
import io.memberlist.spring.autoconfigure.MemberlistProperties;
import io.memberlist.spring.internal.config.ApplicationBeans;
import io.memberlist.spring.internal.config.KeyringFile;
import io.memberlist.spring.internal.config.MockedNodes;
import io.memberlist.spring.internal.config.TestMode;
import io.memberlist.spring.internal.node.access.NodeUser;
import io.memberlist.spring.internal.node.join.Seeds;
import io.memberlist.transport.Transport;
import io.memberlist.transport.TransportFactory;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.Lifecycle;
import org.springframework.util.StringUtils;

/**
 * Keeps an unprotected node on its machine, or fails the start. A node is unprotected if it accepts
 * unencrypted messages and {@code memberlist.trusted-network} is false.
 *
 * <ol>
 *   <li>An unprotected node that has been given no address is <em>confined</em>: it binds a
 *       loopback address.
 *   <li>The start fails if an unprotected node listens beyond loopback, or if the seeds of a
 *       confined node may be on other machines.
 *   <li>The start also fails if a node listens beyond loopback while a configured key is unused,
 *       even on a trusted network.
 *   <li>A {@link RemoteMemberAlarm} reports that a loopback seed has led to other machines.
 * </ol>
 *
 * <p>No bean condition takes part, so the rules also hold for settings that an application gets
 * after AOT processing.
 */
final class Exposure
    implements SmartInitializingSingleton,
        Lifecycle,
        NodeUser,
        AutoCloseable,
        AopInfrastructureBean {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.lifecycle");

  private static final String ALL_ADDRESSES = "0.0.0.0";
  private static final String LOOPBACK = "127.0.0.1";

  // Transient, so that a JSON mapper that reads fields does not reach the encryption keys.
  private final transient ConfigurableApplicationContext context;
  private final transient MemberlistProperties properties;

  private final Seeds seeds;
  private transient volatile @Nullable DatagramSocket reservation;

  Exposure(ConfigurableApplicationContext context, MemberlistProperties properties, Seeds seeds) {
    this.context = context;
    this.properties = properties;
    this.seeds = seeds;
  }

  /** Returns the configuration, moved to loopback if it is unprotected and names no address. */
  Config confine(Config config) {
    if (!isUnprotected(config)
        || !config.bindAddr().equals(ALL_ADDRESSES)
        || isBindAddrSet()
        || settingForOtherMachines(config).isPresent()) {
      return config;
    }
    var address = loopbackFor(config);
    boolean reservesPort = config.advertiseAddr() == null && !address.equals(LOOPBACK);
    seeds.confineTo(address);
    context.addApplicationListener(new RemoteMemberAlarm());
    return config.toBuilder()
        .bindAddr(address)
        .transportFactory(new Confined(config.transportFactory(), reservesPort))
        .build();
  }

  /** Returns the loopback address at which other instances with these settings look for it. */
  private String loopbackFor(Config config) {
    if (config.advertiseAddr() != null) {
      return config.advertiseAddr();
    }
    var hosts =
        seeds.inProperties().stream()
            .filter(Seed::isLoopback)
            .map(seed -> IpAddress.parse(Seed.parse(seed, 0).host()))
            .map(ip -> ip == null ? LOOPBACK : IpAddress.text(ip))
            .distinct()
            .toList();
    return hosts.size() == 1 ? hosts.getFirst() : LOOPBACK;
  }

  /** Checks the nodes and not the properties, because any bean may supply an address or a key. */
  @Override
  public void afterSingletonsInstantiated() {
    var configs =
        context.getBeansOfType(Memberlist.class, false, true).values().stream()
            // isMock misses a mock whose config() is stubbed, but its status() is null.
            .filter(node -> !MockedNodes.isMock(node) && node.status() != null)
            .map(Memberlist::config)
            .toList();
    configs.forEach(this::check);
    // Of several nodes, one may have the key while another talks to members that have none.
    if (configs.stream().noneMatch(Exposure::hasKey)
        && !configs.stream().map(Config::bindAddr).allMatch(Exposure::isLoopback)
        && !TestMode.isOnOrOfSpringBoot(context.getEnvironment())) {
      sourceOfKey()
          .ifPresent(source -> {
            var own = new ApplicationBeans(context.getBeanFactory()).describeNodesAndConfigs();
            throw UnprotectedNodeException.ignoredKey(source, own);
          });
    }
  }

  /** Returns where the application has configured a key, if it has. */
  private Optional<String> sourceOfKey() {
    if (StringUtils.hasText(properties.getSecretKey())) {
      return Optional.of("'memberlist.secret-key'");
    }
    if (properties.getEncryption().getKeys().stream().anyMatch(StringUtils::hasText)) {
      return Optional.of("'memberlist.encryption.keys'");
    }
    if (properties.getEncryption().getKeyringFile() != null) {
      return Optional.of("'" + KeyringFile.PROPERTY + "'");
    }
    if (context.getBeanProvider(Keyring.class).stream().anyMatch(ring -> ring.size() > 0)) {
      return Optional.of("a Keyring bean");
    }
    return context.getBeanProvider(MemberlistConnectionDetails.class).stream()
        .filter(details -> details.getKeys().stream().anyMatch(StringUtils::hasText))
        .findAny()
        .map(_ -> "a MemberlistConnectionDetails bean");
  }

  private void check(Config config) {
    Optional<String> reach;
    if (isLoopback(config.bindAddr())) {
      boolean confined = config.transportFactory() instanceof Confined;
      reach = confined ? seedsBeyondThisMachine(config) : Optional.empty();
    } else if (isUnprotected(config)) {
      reach =
          settingForOtherMachines(config)
              .or(() -> Optional.of("it would listen on " + config.bindAddr()));
    } else {
      return;
    }
    if (reach.isPresent()) {
      throw refusal(config, reach.get());
    }
  }

  private Optional<String> seedsBeyondThisMachine(Config config) {
    var rejoinSeeds = config.rejoinSeeds();
    return rejoinSeeds == null || rejoinSeeds instanceof CurrentSeeds
        ? seeds.whyBeyondThisMachine()
        : Optional.of("the application's code sets its rejoinSeeds");
  }

  private UnprotectedNodeException refusal(Config config, String reach) {
    if (!isUnprotected(config)) {
      return UnprotectedNodeException.lateKey(reach);
    }
    var own = new ApplicationBeans(context.getBeanFactory()).describeNodesAndConfigs();
    return hasKey(config)
        ? UnprotectedNodeException.unverified(reach)
        : UnprotectedNodeException.noKey(reach, own);
  }

  private boolean isUnprotected(Config config) {
    return !(hasKey(config) && config.gossipVerifyIncoming())
        && !properties.isTrustedNetwork()
        && !TestMode.isInMemory(context.getEnvironment());
  }

  private static boolean hasKey(Config config) {
    return config.keyring() != null && config.keyring().size() > 0;
  }

  private boolean isBindAddrSet() {
    var binder = Binder.get(context.getEnvironment());
    return !binder.bind("memberlist.bind-addr", String.class).orElseGet(() -> "").isBlank();
  }

  private static Optional<String> settingForOtherMachines(Config config) {
    if (config.advertiseAddr() != null && !isLoopback(config.advertiseAddr())) {
      return Optional.of("'memberlist.advertise-addr' is " + config.advertiseAddr());
    }
    if (!config.advertiseNetwork().isEmpty()) {
      return Optional.of("'memberlist.advertise-network' is set");
    }
    return config.cidrsAllowed().isEmpty()
        ? Optional.empty()
        : Optional.of("'memberlist.cidrs-allowed' is set");
  }

  static boolean isLoopback(String address) {
    var ip = IpAddress.parse(address);
    return ip != null && IpAddress.inetAddress(ip).isLoopbackAddress();
  }

  /** Marks a configuration as confined, and reserves its port whoever starts the node. */
  private final class Confined implements TransportFactory {

    private final TransportFactory transports;
    private final boolean reservesPort;

    Confined(TransportFactory transports, boolean reservesPort) {
      this.reservesPort = reservesPort;
      this.transports = transports;
    }

    @Override
    public Transport create(Context node) {
      var transport = transports.create(node);
      if (!isLoopback(node.bindAddr())) {
        return transport; // The application has given its copy of the configuration an address.
      }
      try {
        log.info(
            "Without encryption, this instance accepts members from its own machine only. For"
                + " several machines, set memberlist.secret-key or memberlist.trusted-network");
        stop();
        if (reservesPort && transport.boundPort() == node.bindPort()) {
          reservation = reserve(node);
        }
        return transport;
      } catch (RuntimeException | Error e) {
        stop();
        transport.shutdown();
        throw e;
      }
    }
  }

  /**
   * Takes the port on 127.0.0.1 too, for a node whose seeds have put it on another loopback
   * address. Two instances could otherwise have the same port, and each be the first member.
   */
  private static @Nullable DatagramSocket reserve(TransportFactory.Context node) {
    try {
      return new DatagramSocket(new InetSocketAddress(LOOPBACK, node.bindPort()));
    } catch (SocketException e) {
      if (!new TransportBindException("UDP", LOOPBACK, node.bindPort(), e).portInUse()) {
        return null; // This machine has no such address, so no instance listens there.
      }
      throw new MemberlistException(
          ("Port %s on %s is already in use, probably by an instance that this one would not find,"
                  + " because its seeds are on %s. Give all instances the same"
                  + " 'memberlist.join.seeds', or set another 'memberlist.bind-port'.")
              .formatted(node.bindPort(), LOOPBACK, node.bindAddr()),
          e);
    }
  }

  @Override
  public void start() {
    // The port is reserved when the node starts.
  }

  @Override
  public void stop() {
    var reserved = reservation;
    reservation = null;
    if (reserved != null) {
      reserved.close();
    }
  }

  @Override
  public boolean isRunning() {
    return reservation != null;
  }

  @Override
  public void close() {
    stop();
  }
}
