package io.memberlist.spring.internal.node;

import io.memberlist.Config;
import io.memberlist.internal.net.IpAddress;
import io.memberlist.internal.net.Seed;
import io.memberlist.spring.internal.node.join.Seeds;
import io.memberlist.transport.Transport;
import io.memberlist.transport.TransportFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Keeps an {@linkplain Exposure unprotected} node that has been given no address on its machine, by
 * binding a loopback address. A {@link RemoteMemberAlarm} reports that a loopback seed has led to
 * other machines.
 */
final class Confinement {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.lifecycle");

  static final String LOOPBACK = "127.0.0.1";
  private static final String ALL_ADDRESSES = "0.0.0.0";

  private final ConfigurableApplicationContext context;
  private final Exposure exposure;
  private final Seeds seeds;
  private final PortReservation reservation;

  Confinement(
      ConfigurableApplicationContext context,
      Exposure exposure,
      Seeds seeds,
      PortReservation reservation) {
    this.context = context;
    this.exposure = exposure;
    this.seeds = seeds;
    this.reservation = reservation;
  }

  static boolean isConfined(Config config) {
    return config.transportFactory() instanceof Confined;
  }

  /** Returns the configuration, moved to loopback if it is unprotected and names no address. */
  Config applyTo(Config config) {
    if (!exposure.isUnprotected(config)
        || !config.bindAddr().equals(ALL_ADDRESSES)
        || isBindAddrSet()
        || Exposure.settingForOtherMachines(config).isPresent()) {
      return config;
    }
    var address = loopbackFor(config);
    boolean reservesPort = config.advertiseAddr() == null && !address.equals(LOOPBACK);
    seeds.confineTo(address);
    context.addApplicationListener(new RemoteMemberAlarm());
    return config.toBuilder()
        .bindAddr(address)
        .transportFactory(new Confined(config.transportFactory(), reservation, reservesPort))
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

  private boolean isBindAddrSet() {
    var binder = Binder.get(context.getEnvironment());
    return !binder.bind("memberlist.bind-addr", String.class).orElseGet(() -> "").isBlank();
  }

  /** Marks a configuration as confined, and reserves its port whoever starts the node. */
  private static final class Confined implements TransportFactory {

    private final TransportFactory transports;
    private final PortReservation reservation;
    private final boolean reservesPort;

    Confined(TransportFactory transports, PortReservation reservation, boolean reservesPort) {
      this.reservation = reservation;
      this.reservesPort = reservesPort;
      this.transports = transports;
    }

    @Override
    public Transport create(Context node) {
      var transport = transports.create(node);
      if (!Exposure.isLoopback(node.bindAddr())) {
        return transport; // The application has given its copy of the configuration an address.
      }
      try {
        log.info(
            "Without encryption, this instance accepts members from its own machine only. For"
                + " several machines, set memberlist.secret-key or memberlist.trusted-network");
        reservation.stop();
        if (reservesPort && transport.boundPort() == node.bindPort()) {
          reservation.take(node);
        }
        return transport;
      } catch (RuntimeException | Error e) {
        reservation.stop();
        transport.shutdown();
        throw e;
      }
    }
  }
}
