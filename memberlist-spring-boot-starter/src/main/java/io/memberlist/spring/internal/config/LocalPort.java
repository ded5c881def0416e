package io.memberlist.spring.internal.config;

import io.memberlist.TransportBindException;
import io.memberlist.internal.net.IpAddress;
import io.memberlist.internal.net.Seed;
import io.memberlist.transport.Transport;
import io.memberlist.transport.TransportFactory;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets several instances start on one machine with one configuration. The first takes the default
 * port and so becomes the seed, and the others take free ports. If any seed is elsewhere, a busy
 * port remains an error, because other members expect this instance at the default port.
 *
 * @param noOtherSeeds tells whether the seeds property is the only source of seeds. It is called
 *     only if the port is taken, because it creates the seed providers
 */
public record LocalPort(TransportFactory transports, BooleanSupplier noOtherSeeds)
    implements TransportFactory {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.lifecycle");

  static final int DEFAULT = 7946;

  /** Returns whether there is a seed, and each is a loopback address with the default port. */
  static boolean areLocal(List<String> seeds) {
    return areLoopback(seeds)
        && seeds.stream().allMatch(seed -> Seed.parse(seed, DEFAULT).port() == DEFAULT);
  }

  /** Returns whether there is a seed, and each is a loopback address. */
  public static boolean areLoopback(List<String> seeds) {
    return !seeds.isEmpty() && seeds.stream().allMatch(LocalPort::isLoopback);
  }

  private static boolean isLoopback(String text) {
    return PropertyChecks.isUsableSeed(text) && Seed.isLoopback(text);
  }

  /**
   * Returns whether the default port is taken now, in which case the node needs a unique name.
   * Instances that start at the same time may all find it free and choose the same name. The clash
   * is then resolved by renaming at the join.
   */
  static boolean isTaken(String bindAddr) {
    var ip = IpAddress.parse(bindAddr);
    if (ip == null) {
      return false;
    }
    try {
      new DatagramSocket(new InetSocketAddress(IpAddress.inetAddress(ip), DEFAULT)).close();
      return false;
    } catch (SocketException _) {
      return true;
    }
  }

  @Override
  public Transport create(Context context) {
    try {
      return transports.create(context);
    } catch (TransportBindException e) {
      if (!e.portInUse() || context.bindPort() != DEFAULT || !noOtherSeeds.getAsBoolean()) {
        throw e;
      }
      var transport =
          transports.create(
              new Context(context.nodeName(), context.bindAddr(), 0, context.statistics()));
      log.info(
          "Port {} is taken and all seeds are on this machine, so this instance uses the free port"
              + " {}. Set memberlist.bind-port to insist on a port",
          DEFAULT,
          transport.boundPort());
      return transport;
    }
  }
}
