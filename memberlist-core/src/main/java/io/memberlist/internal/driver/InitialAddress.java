package io.memberlist.internal.driver;

import io.memberlist.AddressNotAllowedException;
import io.memberlist.Config;
import io.memberlist.NoAdvertiseAddressException;
import io.memberlist.internal.codec.CodecSettings;
import io.memberlist.internal.log.LogEvent.Level;
import io.memberlist.internal.log.Logs;
import io.memberlist.internal.net.AddressChoice;
import io.memberlist.internal.net.AllowList;
import io.memberlist.internal.net.IpAddress;
import io.memberlist.internal.net.MachineAddress;
import io.memberlist.internal.wire.NodeAddress;
import io.memberlist.transport.AdvertisedAddress;
import io.memberlist.transport.Transport;
import java.util.Map;

/** Chooses the address that a node advertises at startup, and warns about doubtful choices. */
final class InitialAddress {

  /** The size of the IPv6 and UDP headers together. */
  private static final int HEADER_BYTES = 48;

  private InitialAddress() {}

  /** Returns the address to advertise, in its 16-byte form if the configuration asks for that. */
  static AdvertisedAddress choose(Config config, Transport transport) {
    boolean byNetwork = config.advertiseAddr() == null && !config.advertiseNetwork().isEmpty();
    var address =
        byNetwork
            ? addressInNetwork(config, transport)
            : transport.finalAdvertiseAddress(config.advertiseAddr(), config.advertisePort());
    if (!AllowList.of(config.cidrsAllowed()).allows(address.ip())) {
      throw new AddressNotAllowedException(
          new NodeAddress(address.ip(), address.port()).toString(), config.cidrsAllowed());
    }
    var ip = address.ip();
    return config.interop().mappedAddress() && ip.length == 4
        ? new AdvertisedAddress(IpAddress.mapped(ip), address.port(), address.reason())
        : address;
  }

  private static AdvertisedAddress addressInNetwork(Config config, Transport transport) {
    var candidates = MachineAddress.all();
    var choice =
        AddressMonitor.choose(config, candidates)
            .orElseThrow(() ->
                new NoAdvertiseAddressException(
                    config.advertiseNetwork(),
                    candidates.stream().map(MachineAddress::toString).toList()));
    var address =
        transport.finalAdvertiseAddress(
            IpAddress.text(choice.address().ip()), config.advertisePort());
    return new AdvertisedAddress(address.ip(), address.port(), choice.reason());
  }

  /** Logs the start of the node, with any warnings about its address. */
  static void logStart(Config config, AdvertisedAddress advertised, Logs logs) {
    boolean encrypted = CodecSettings.of(config).encryptionEnabled();
    var address = new NodeAddress(advertised.ip(), advertised.port());
    logs.state()
        .logUnlimited(
            Level.DEBUG, // the starter and the command line log their own line at INFO
            "Node "
                + config.name()
                + " started at "
                + address
                + " ("
                + advertised.reason()
                + "), label "
                + (config.label().isEmpty() ? "none" : '"' + config.label() + '"')
                + ", encryption "
                + (encrypted ? "on" : "off"),
            Map.of("node", config.name(), "address", address.toString()));
    if (waitsForNetwork(config, advertised)) {
      logs.transport()
          .logUnlimited(
              Level.WARN,
              "Announcing "
                  + address
                  + " until this machine has an address in advertiseNetwork"
                  + " (memberlist.advertise-network) "
                  + String.join(", ", config.advertiseNetwork()),
              Map.of("address", address.toString()));
    }
    int mtu = MachineAddress.mtu(IpAddress.inetAddress(advertised.ip()));
    if (mtu > 0 && mtu < config.udpBufferSize()) {
      logs.transport()
          .logUnlimited(
              Level.WARN,
              "Packets of up to "
                  + config.udpBufferSize()
                  + " bytes exceed the network's MTU, "
                  + mtu
                  + ", and get lost where fragments are dropped; set udpBufferSize"
                  + " (memberlist.udp-buffer-size) to "
                  + (mtu - HEADER_BYTES),
              Map.of("mtu", String.valueOf(mtu)));
    }
    if (!encrypted && !AddressChoice.isPrivate(advertised.ip())) {
      logs.security()
          .logUnlimited(
              Level.WARN,
              "The public address "
                  + address
                  + " is announced without encryption: anyone who can reach it can join and read the traffic; set a secret key",
              Map.of("node", config.name(), "address", address.toString()));
    }
  }

  private static boolean waitsForNetwork(Config config, AdvertisedAddress advertised) {
    return config.advertiseAddr() == null
        && !config.advertiseNetwork().isEmpty()
        && IpAddress.inetAddress(advertised.ip()).isLoopbackAddress()
        && AddressChoice.within(config.advertiseNetwork(), MachineAddress.all()).isEmpty();
  }
}
