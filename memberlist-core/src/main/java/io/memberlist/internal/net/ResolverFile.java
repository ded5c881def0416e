package io.memberlist.internal.net;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The settings of a file in the format of resolv.conf(5). Unlike there, the address of a name
 * server may have a port.
 *
 * @param servers the name servers in the order in which they are asked, at least one
 * @param search the search list
 * @param ndots the number of dots from which a name is tried as it is before the search list
 * @param timeout how long to wait for one name server
 */
record ResolverFile(
    List<InetSocketAddress> servers, List<String> search, int ndots, Duration timeout) {

  private static final int PORT = 53;
  private static final int MAX_SERVERS = 3;
  private static final int MAX_NDOTS = 15;
  private static final int DEFAULT_TIMEOUT_SECONDS = 5;
  private static final int MAX_TIMEOUT_SECONDS = 30;
  private static final int MAX_ABSOLUTE_NAME_LENGTH = 254;
  private static final Pattern ABSOLUTE_NAME = Pattern.compile("([\\w-]{1,63}\\.)+");
  private static final Pattern SCOPED_ADDRESS =
      Pattern.compile("\\[?([0-9a-fA-F:]+)(%[^]]+)(?:](?::(\\d+))?)?");

  /** Stands for the name servers that the JDK finds by itself, as it does on Windows. */
  static final InetSocketAddress PLATFORM_SERVERS =
      InetSocketAddress.createUnresolved("the system's name server", PORT);

  /** The settings of a system that has no such file. */
  static final ResolverFile ABSENT =
      new ResolverFile(
          List.of(PLATFORM_SERVERS), List.of(), 1, Duration.ofSeconds(DEFAULT_TIMEOUT_SECONDS));

  static ResolverFile read(Path file) throws IOException {
    return parse(
        Files.readAllLines(file, StandardCharsets.ISO_8859_1), System.getenv(), HostName.get());
  }

  /**
   * Parses the lines as the C library does: it skips what it does not understand, lets the
   * variables {@code LOCALDOMAIN} and {@code RES_OPTIONS} override the file, searches the domain of
   * the machine's own name if there is no search list, and asks the local machine if there is no
   * name server.
   */
  static ResolverFile parse(List<String> lines, Map<String, String> environment, String hostName) {
    var all = new ArrayList<>(lines);
    all.add("search " + environment.getOrDefault("LOCALDOMAIN", ""));
    all.add("options " + environment.getOrDefault("RES_OPTIONS", ""));
    var servers = new ArrayList<InetSocketAddress>();
    var options = new ArrayList<String>();
    int dot = hostName.indexOf('.');
    List<String> search = dot < 0 ? List.of() : List.of(hostName.substring(dot + 1));
    for (var line : all) {
      var words = List.of(line.replaceFirst("[#;].*", "").trim().split("\\s+", -1));
      var values = words.subList(1, words.size());
      switch (values.isEmpty() ? "" : words.getFirst()) {
        case "nameserver" -> server(values.getFirst()).ifPresent(servers::add);
        case "search", "domain" -> search = values;
        case "options" -> options.addAll(values);
        default -> {}
      }
    }
    if (servers.isEmpty()) {
      servers.add(IpAddress.socketAddress(new byte[] {127, 0, 0, 1}, PORT));
    }
    int seconds = option(options, "timeout:", DEFAULT_TIMEOUT_SECONDS, MAX_TIMEOUT_SECONDS);
    return new ResolverFile(
        servers.stream().limit(MAX_SERVERS).toList(),
        search,
        option(options, "ndots:", 1, MAX_NDOTS),
        Duration.ofSeconds(Math.max(1, seconds)));
  }

  private static int option(List<String> options, String prefix, int byDefault, int max) {
    int value = byDefault;
    for (var option : options) {
      if (option.startsWith(prefix)) {
        int given = IpAddress.decimal(option.substring(prefix.length()), Short.MAX_VALUE);
        value = given < 0 ? value : Math.min(given, max);
      }
    }
    return value;
  }

  private static Optional<InetSocketAddress> server(String text) {
    try {
      var scoped = SCOPED_ADDRESS.matcher(text);
      if (scoped.matches() && IpAddress.isLiteral(scoped.group(1))) {
        var address = InetAddress.ofLiteral(scoped.group(1) + scoped.group(2));
        var port = scoped.group(3);
        return Optional.of(
            new InetSocketAddress(address, port == null ? PORT : Integer.parseInt(port)));
      }
      var ip = IpAddress.parse(text);
      if (ip != null) { // Seed would reject 2001:db8::1:53, whose end looks like a port
        return Optional.of(IpAddress.socketAddress(ip, PORT));
      }
      var withPort = Seed.parse(text, PORT);
      return Optional.ofNullable(IpAddress.parse(withPort.host()))
          .map(bytes -> IpAddress.socketAddress(bytes, withPort.port()));
    } catch (IllegalArgumentException _) {
      return Optional.empty(); // a malformed address, or an interface that does not exist
    }
  }

  /**
   * Returns the absolute names under which to look for a name, in order. Names that DNS cannot
   * express are left out.
   *
   * @param name in ASCII
   */
  List<String> candidates(String name) {
    var names = new ArrayList<String>();
    if (!name.endsWith(".")) {
      search.forEach(domain -> names.add(domain.equals(".") ? name : name + "." + domain));
    }
    boolean asItIsFirst = name.chars().filter(c -> c == '.').count() >= ndots;
    names.add(asItIsFirst ? 0 : names.size(), name);
    return names.stream()
        .map(each -> each.endsWith(".") ? each : each + ".")
        .filter(each -> each.length() <= MAX_ABSOLUTE_NAME_LENGTH)
        .filter(each -> ABSOLUTE_NAME.matcher(each).matches())
        .distinct()
        .toList();
  }
}
