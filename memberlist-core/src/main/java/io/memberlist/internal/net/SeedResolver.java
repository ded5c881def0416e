package io.memberlist.internal.net;

import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Resolves seeds to the addresses that a join contacts. */
public final class SeedResolver {

  /**
   * One address of a seed.
   *
   * @param address resolved
   * @param nodeName null if not given
   */
  public record Target(InetSocketAddress address, @Nullable String nodeName) {}

  private final Resolver resolver;
  private final int defaultPort;

  /** Creates a resolver that uses {@code defaultPort} for seeds without a port. */
  public SeedResolver(Resolver resolver, int defaultPort) {
    this.resolver = resolver;
    this.defaultPort = defaultPort;
  }

  /** Returns whether a seed has a name that must be looked up, as opposed to an IP address. */
  public static boolean needsLookup(String entry) {
    try {
      return !IpAddress.isLiteral(Seed.parse(entry, 1).host());
    } catch (IllegalArgumentException _) {
      return false;
    }
  }

  /** Returns whether a seed names no port, so that the default port applies. */
  public static boolean withoutPort(String entry) {
    try {
      return Seed.parse(entry, 1).port() != Seed.parse(entry, 2).port();
    } catch (IllegalArgumentException _) {
      return false;
    }
  }

  /**
   * Returns all addresses of a seed; may block while names are looked up.
   *
   * @return at least one
   * @throws IllegalArgumentException if the seed is malformed
   * @throws UnknownHostException if a name has no address or cannot be looked up
   */
  public List<Target> resolve(String entry) throws UnknownHostException {
    var seed = Seed.parse(entry, defaultPort);
    var targets = new ArrayList<Target>();
    if (!seed.service()) {
      add(targets, seed.host(), seed.port(), seed.nodeName());
      return targets;
    }
    UnknownHostException failure = null;
    for (var service : resolver.services(seed.host())) {
      try {
        add(targets, service.getHostString(), service.getPort(), seed.nodeName());
      } catch (UnknownHostException e) {
        // A target that is gone must hide neither the other targets nor a failed name server.
        failure = failure instanceof NameServerException ? failure : e;
      }
    }
    if (targets.isEmpty()) {
      throw failure == null ? new UnknownHostException(seed.host()) : failure;
    }
    return targets;
  }

  private void add(List<Target> targets, String host, int port, @Nullable String nodeName)
      throws UnknownHostException {
    var literal = IpAddress.parse(host);
    if (literal != null) {
      targets.add(new Target(IpAddress.socketAddress(literal, port), nodeName));
      return;
    }
    for (var ip : resolver.addresses(host)) {
      targets.add(new Target(new InetSocketAddress(ip, port), nodeName));
    }
  }
}
