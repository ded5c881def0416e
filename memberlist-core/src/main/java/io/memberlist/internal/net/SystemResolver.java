package io.memberlist.internal.net;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the first name server over a stream, whose answers are never cut short, then the system.
 * What goes wrong in the first step never ends a look-up.
 *
 * <p>The first step takes dnsjava; without it only the system is asked for addresses.
 */
public final class SystemResolver implements Resolver {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.transport");

  /** Counts look-ups, so that each has a spelling of its own. */
  private static final AtomicInteger SPELLINGS = new AtomicInteger();

  /** The system's own look-up. */
  @FunctionalInterface
  interface Lookup {
    InetAddress[] allByName(String host) throws UnknownHostException;
  }

  private final Supplier<DnsClient> dns;
  private final Path configuration;
  private final Lookup system;

  /**
   * With a resolver configuration file.
   *
   * @param dnsConfigPath read anew for every look-up; may be missing
   */
  public SystemResolver(String dnsConfigPath) {
    this(DnsClient::ofClassPath, dnsConfigPath, InetAddress::getAllByName);
  }

  SystemResolver(Supplier<DnsClient> dns, String dnsConfigPath, Lookup system) {
    this.dns = dns;
    this.configuration = Path.of(dnsConfigPath);
    this.system = system;
  }

  @Override
  public List<InetAddress> addresses(String host) throws UnknownHostException {
    // the JDK takes "" for this machine and "10.1" for 10.0.0.1
    if (host.isEmpty() || host.matches("[0-9.]+")) {
      throw new UnknownHostException(host);
    }
    if (host.indexOf('.') >= 0) {
      var found = askNameServer(host);
      if (!found.isEmpty()) {
        return found;
      }
    }
    return askSystem(host);
  }

  /**
   * The JDK remembers answers for 30 s, and for 10 s that there is none, while containers and their
   * names come and go. It goes by the exact spelling, which means nothing to DNS.
   */
  private List<InetAddress> askSystem(String host) throws UnknownHostException {
    var respelled = spelling(host, SPELLINGS.incrementAndGet());
    if (!respelled.equals(host)) {
      try {
        return List.of(system.allByName(respelled));
      } catch (UnknownHostException e) {
        log.debug("Asking for {} as it is written, since {} is unknown", host, respelled);
      }
    }
    return List.of(system.allByName(host)); // a hosts file may go by the spelling (musl)
  }

  /** The name with capitals where the number has ones, counted by letters. */
  static String spelling(String host, int number) {
    var text = new StringBuilder(host);
    int rest = number;
    for (int i = 0; i < text.length(); i++) {
      char c = Character.toLowerCase(text.charAt(i));
      if (c >= 'a' && c <= 'z') {
        text.setCharAt(i, (rest & 1) == 0 ? c : Character.toUpperCase(c));
        rest >>= 1;
      }
    }
    return text.toString();
  }

  private List<InetAddress> askNameServer(String host) {
    try {
      return dns.get().addresses(ResolverFile.nameServer(configuration), host);
    } catch (IOException e) {
      log.debug("Asking the name server for {} failed, asking the system: {}", host, e.toString());
      return List.of();
    }
  }

  @Override
  public List<InetSocketAddress> services(String name) throws UnknownHostException {
    try {
      boolean configured = Files.exists(configuration);
      var client = configured ? dns.get() : new JdkDnsClient(); // which knows the system's servers
      var server = configured ? ResolverFile.nameServer(configuration) : null;
      for (var candidate : ResolverFile.candidates(configuration, name)) {
        var services = services(client, server, candidate);
        if (!services.isEmpty()) {
          return services;
        }
      }
      throw new UnknownHostException(name);
    } catch (UnknownHostException e) {
      throw e;
    } catch (IOException e) {
      var unknown = new UnknownHostException(name);
      unknown.initCause(e);
      throw unknown;
    }
  }

  /** Some firewalls allow DNS only over UDP, which the JDK's client uses. */
  private static List<InetSocketAddress> services(
      DnsClient client, @Nullable InetSocketAddress server, String name) throws IOException {
    try {
      return client.services(server, name);
    } catch (IOException e) {
      if (client instanceof JdkDnsClient) {
        throw e;
      }
      log.debug(
          "Could not ask the name server for {} over TCP, trying UDP: {}", name, e.toString());
      try {
        return new JdkDnsClient().services(server, name);
      } catch (IOException again) {
        e.addSuppressed(again);
        throw e;
      }
    }
  }
}
