package io.memberlist.internal.net;

import static java.lang.Integer.parseInt;

import io.memberlist.internal.net.DnsClient.RecordType;
import java.io.IOException;
import java.net.IDN;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives a name the meaning that it has for other programs of the machine.
 *
 * <p>Host names go to the operating system, which also knows sources other than DNS. If it finds
 * nothing, the name servers are asked directly, because the JDK does not tell an unknown name from
 * a failed name server. The name servers of a resolver file other than the system's come before the
 * operating system, but after the hosts file. SRV records always come from the name servers.
 */
public final class SystemResolver implements Resolver {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.transport");

  /** Counts look-ups, so that each has a spelling of its own. */
  private static final AtomicInteger SPELLINGS = new AtomicInteger();

  /** The operating system's look-up of a host name. */
  @FunctionalInterface
  interface Lookup {
    InetAddress[] allByName(String host) throws UnknownHostException;
  }

  /**
   * What the operating system offers for resolving names.
   *
   * @param usesDns false if the JVM was told to resolve from a hosts file only
   */
  record Platform(Lookup lookup, Path resolverFile, Path hostsFile, boolean usesDns) {
    static Platform current() {
      return new Platform(
          InetAddress::getAllByName,
          Path.of("/etc/resolv.conf"),
          HostsFile.ofSystem(),
          System.getProperty(HostsFile.JDK_PROPERTY) == null);
    }
  }

  private final Path configuredFile;
  private final Platform platform;
  private final Supplier<NameServers> nameServersFactory;
  private final AtomicBoolean warned = new AtomicBoolean();
  private @Nullable NameServers nameServers;

  /**
   * Creates a resolver.
   *
   * @param dnsConfigPath the resolver file, which is read again for every look-up; the system's is
   *     used while it cannot be read
   */
  public SystemResolver(String dnsConfigPath) {
    this(Path.of(dnsConfigPath), Platform.current(), NameServers::ofRuntime);
  }

  SystemResolver(Path configuredFile, Platform platform, Supplier<NameServers> nameServersFactory) {
    this.configuredFile = configuredFile;
    this.platform = platform;
    this.nameServersFactory = nameServersFactory;
  }

  /** Creates the client on first use, so that a node whose seeds are addresses never loads it. */
  private synchronized NameServers nameServers() {
    if (nameServers == null) {
      nameServers = nameServersFactory.get();
    }
    return nameServers;
  }

  @Override
  public List<InetAddress> addresses(String host) throws UnknownHostException {
    // The JDK would take "" for this machine and "10.1" for 10.0.0.1.
    if (host.isEmpty() || host.matches("[0-9.]+")) {
      throw new UnknownHostException(host);
    }
    var relative = withoutDot(host);
    var listed = HostsFile.addresses(platform.hostsFile(), relative);
    if (!listed.isEmpty() || relative.equalsIgnoreCase("localhost")) {
      var found = askSystem(relative);
      // musl compares the hosts file by spelling, so DNS may have answered instead.
      return Collections.disjoint(found, listed) ? askSystemAsWritten(relative) : found;
    }
    var custom = customFile();
    if (custom != null) {
      return askNameServersFirst(custom, host);
    }
    if (!platform.usesDns()) {
      return askSystem(relative);
    }
    var file = systemFile();
    // The system would wait for a silent first server again for every target of an SRV record.
    return nameServers().wasSilent(file.servers().getFirst())
        ? askNameServersFirst(file, host)
        : askSystemFirst(file, host);
  }

  private List<InetAddress> askSystemFirst(ResolverFile file, String host)
      throws UnknownHostException {
    try {
      return askSystem(host);
    } catch (UnknownHostException unknown) {
      var found = askNameServers(file, host);
      if (found.isEmpty()) {
        throw unknown;
      }
      return found;
    }
  }

  private List<InetAddress> askNameServersFirst(ResolverFile file, String host)
      throws UnknownHostException {
    List<InetAddress> found;
    try {
      found = askNameServers(file, host);
    } catch (NameServerException failure) {
      try {
        return askSystem(host);
      } catch (UnknownHostException unknown) {
        failure.addSuppressed(unknown);
        throw failure;
      }
    }
    return found.isEmpty() ? askSystem(host) : found;
  }

  private List<InetAddress> askNameServers(ResolverFile file, String host)
      throws NameServerException {
    return nameServers().search(file, ascii(host), RecordType.A, RecordType.AAAA).stream()
        .map(IpAddress::parse)
        .filter(Objects::nonNull)
        .map(IpAddress::inetAddress)
        .toList();
  }

  /**
   * Asks with a new mix of upper and lower case each time. The JDK caches an answer for 30 s and a
   * failure for 10 s by exact spelling, which is too long for containers that come and go.
   */
  private List<InetAddress> askSystem(String host) throws UnknownHostException {
    var respelled = spelling(host, SPELLINGS.incrementAndGet());
    if (!respelled.equals(host)) {
      try {
        return askSystemAsWritten(respelled);
      } catch (UnknownHostException _) {
        log.debug("Asking for {} as it is written, since {} is unknown", host, respelled);
      }
    }
    return askSystemAsWritten(host); // a source other than DNS may compare by spelling
  }

  private List<InetAddress> askSystemAsWritten(String host) throws UnknownHostException {
    return List.of(platform.lookup().allByName(host));
  }

  /** Returns the name with its n-th letter in upper case if the n-th bit of the number is set. */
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

  @Override
  public List<InetSocketAddress> services(String name) throws UnknownHostException {
    if (!nameServers().canQuery()) {
      throw new NameServerException(
          "this Java runtime cannot ask one; add the module jdk.naming.dns");
    }
    var file = Objects.requireNonNullElseGet(customFile(), this::systemFile);
    var targets =
        nameServers().search(file, ascii(name), RecordType.SRV).stream()
            .map(record -> record.split(" ", -1)) // priority, weight, port and target
            // The target "." says that the service is not offered (RFC 2782).
            .filter(fields -> fields.length == 4 && !fields[3].equals("."))
            .sorted(
                Comparator.comparingInt((String[] fields) -> parseInt(fields[0]))
                    .thenComparingInt(fields -> -parseInt(fields[1])))
            .map(fields -> target(fields[3], parseInt(fields[2])))
            .toList();
    if (targets.isEmpty()) {
      throw new UnknownHostException(name);
    }
    return targets;
  }

  /**
   * A target keeps its final dot, because it is absolute and must not pass through the search list.
   * Some registries put an IP address there instead of a name.
   */
  private static InetSocketAddress target(String name, int port) {
    var literal = withoutDot(name);
    return InetSocketAddress.createUnresolved(IpAddress.isLiteral(literal) ? literal : name, port);
  }

  /** Returns the configured resolver file, or null if it is the system's or cannot be read. */
  private @Nullable ResolverFile customFile() {
    if (configuredFile.equals(platform.resolverFile())) {
      return null;
    }
    try {
      return ResolverFile.read(configuredFile);
    } catch (IOException e) {
      if (warned.compareAndSet(false, true)) {
        log.warn(
            "Using the system's name servers, because dnsConfigPath (in Spring Boot"
                + " memberlist.dns-config-path) is {}, which cannot be read: {}",
            configuredFile,
            e.toString());
      }
      return null;
    }
  }

  private ResolverFile systemFile() {
    try {
      return ResolverFile.read(platform.resolverFile());
    } catch (IOException _) {
      return ResolverFile.ABSENT;
    }
  }

  /** Returns an international name in Punycode, and an impossible name unchanged. */
  private static String ascii(String name) {
    try {
      return IDN.toASCII(name);
    } catch (IllegalArgumentException _) {
      return name;
    }
  }

  private static String withoutDot(String name) {
    return name.endsWith(".") ? name.substring(0, name.length() - 1) : name;
  }
}
