package io.memberlist.internal.net;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A parsed seed: {@code [name/]host[:port]}, or {@code [name/]srv+host}. Of a URL, such as Docker
 * and Kubernetes put into variables, host and port are used.
 *
 * @param nodeName name of the node there; null if not given
 * @param host IP literal or name to look up, without brackets
 * @param port 0..65535; unused for a service
 * @param service whether the host is the name of a service, whose records tell hosts and ports
 */
public record Seed(@Nullable String nodeName, String host, int port, boolean service) {

  private static final String SERVICE = "srv+";
  private static final String SCHEME_END = "://";
  private static final String USUAL_PORT = "7946";

  /**
   * Parses a seed.
   *
   * @param defaultPort for a seed without a port
   * @throws IllegalArgumentException if the seed is malformed, saying how
   */
  public static Seed parse(String text, int defaultPort) {
    var entry = PlainText.of(text);
    if (isUrl(entry)) {
      return address(null, authority(entry), entry, defaultPort);
    }
    int slash = entry.lastIndexOf('/'); // names may have some, hosts have none
    if (slash == 0) {
      throw malformed(entry, "has an empty node name before the slash");
    }
    var nodeName = slash < 0 ? null : entry.substring(0, slash);
    var address = entry.substring(slash + 1);
    if (address.startsWith(SERVICE)) {
      return new Seed(nodeName, service(address), 0, true);
    }
    return address(nodeName, address, entry, defaultPort);
  }

  /** Returns whether the text is a seed at {@code localhost} or a loopback address. */
  public static boolean isLoopback(String text) {
    try {
      var host = parse(text, 0).host();
      var ip = IpAddress.parse(host);
      return ip == null
          ? host.equalsIgnoreCase("localhost")
          : IpAddress.inetAddress(ip).isLoopbackAddress();
    } catch (IllegalArgumentException _) {
      return false;
    }
  }

  /** Returns whether the text begins with a scheme such as {@code tcp://}. */
  public static boolean isUrl(String text) {
    int slash = text.indexOf('/');
    return slash > 1 && text.startsWith(SCHEME_END, slash - 1);
  }

  /** Returns the host and port of a URL, without user and password. */
  static String authority(String url) {
    int from = url.indexOf(SCHEME_END) + SCHEME_END.length();
    int to = from;
    while (to < url.length() && "/?#".indexOf(url.charAt(to)) < 0) {
      to++;
    }
    return url.substring(Math.max(from, url.lastIndexOf('@', to - 1) + 1), to);
  }

  private static String service(String address) {
    var name = address.substring(SERVICE.length());
    if (name.isEmpty() || name.indexOf(':') >= 0) {
      throw malformed(address, "is not srv+name; the port comes from the records");
    }
    return name;
  }

  private static Seed address(
      @Nullable String nodeName, String address, String entry, int defaultPort) {
    requireUnambiguous(address, defaultPort);
    var complete = ensurePort(address, defaultPort);
    int colon = complete.lastIndexOf(':');
    int port = port(complete.substring(colon + 1), entry);
    return new Seed(nodeName, host(complete.substring(0, colon), entry), port, false);
  }

  /**
   * Rejects a text such as {@code ::1:7946}, a valid address that was probably meant to end in a
   * port.
   */
  private static void requireUnambiguous(String address, int defaultPort) {
    int colon = address.lastIndexOf(':');
    var end = address.substring(colon + 1);
    boolean likePort = end.equals(USUAL_PORT) || end.equals(String.valueOf(defaultPort));
    if (likePort && address.indexOf(':') < colon) {
      var host = address.substring(0, colon);
      if (IpAddress.isLiteral(host) && IpAddress.isLiteral(address)) {
        throw new IllegalArgumentException(
            "\"%s\" can be read in two ways; write [%s]:%s, or [%s] if all of it is the address"
                .formatted(address, host, end, address));
      }
    }
  }

  /** Returns whether an address ends in a port; unbracketed IPv6 never does. */
  static boolean hasPort(String address) {
    if (address.lastIndexOf('[') == 0) {
      return address.lastIndexOf(':') > address.lastIndexOf(']');
    }
    int colon = address.indexOf(':');
    return colon >= 0 && colon == address.lastIndexOf(':');
  }

  /**
   * Appends the port to an address that has none, with an IPv6 literal in brackets. Brackets around
   * a whole {@code host:port} are removed.
   */
  static String ensurePort(String address, int port) {
    if (hasPort(address)) {
      return address;
    }
    var host = withoutBrackets(address);
    if (hasPort(host)) {
      return host;
    }
    return (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + port;
  }

  private static String withoutBrackets(String address) {
    int from = 0;
    int to = address.length();
    while (from < to && "[]".indexOf(address.charAt(from)) >= 0) {
      from++;
    }
    while (to > from && "[]".indexOf(address.charAt(to - 1)) >= 0) {
      to--;
    }
    return address.substring(from, to);
  }

  private static int port(String text, String entry) {
    int port = text.length() <= 9 ? IpAddress.decimal(text, 65_535) : -1;
    if (port < 0) {
      throw malformed(entry, "has no port within 0..65535 after the colon");
    }
    return port;
  }

  private static String host(String text, String entry) {
    boolean bracketed = text.startsWith("[") && text.endsWith("]");
    var host = bracketed ? text.substring(1, text.length() - 1) : text;
    if (host.isEmpty()) {
      throw malformed(entry, "has no host");
    }
    if (host.indexOf('[') >= 0 || host.indexOf(']') >= 0) {
      throw malformed(entry, "has misplaced brackets");
    }
    if (IpAddress.isLiteral(host)) {
      return host;
    }
    int zone = host.indexOf('%');
    if (zone >= 0 && IpAddress.isLiteral(host.substring(0, zone))) {
      throw malformed(
          entry, "has a zone, which is valid on one machine only; use an address without %");
    }
    if (!isWellFormed(host)) {
      throw malformed(entry, "is neither an IP address nor a name; write host:port");
    }
    if (host.indexOf(':') >= 0) {
      throw malformed(entry, "is not an IPv6 address; to give a port as well use [addr]:port");
    }
    return host;
  }

  /** Quotes a seed without what precedes an {@code @}, which may be a password. */
  private static IllegalArgumentException malformed(String text, String what) {
    int at = text.lastIndexOf('@');
    var shown = at < 0 ? text : "..." + text.substring(at);
    return new IllegalArgumentException("\"" + shown + "\" " + what);
  }

  /** Returns whether the host is well-formed enough for a resolver to know it. */
  private static boolean isWellFormed(String host) {
    boolean number = true;
    boolean name = false;
    for (int i = 0; i < host.length(); i++) {
      char c = host.charAt(i);
      boolean digit = c >= '0' && c <= '9';
      number &= digit || c == '.';
      name |= c >= 128 || Character.isLetterOrDigit(c);
      if (c < 128 && !Character.isLetterOrDigit(c) && "._-:".indexOf(c) < 0) {
        return false;
      }
    }
    return number ? isNumericAddress(host) : name;
  }

  /** Resolvers also take {@code 127.1} and {@code 010.0.0.1}; a port alone is no address. */
  private static boolean isNumericAddress(String host) {
    var parts = host.split("\\.", -1);
    if (parts.length < 4) {
      return parts.length > 1 || IpAddress.decimal(host, 65_535) < 0;
    }
    return parts.length == 4
        && Arrays.stream(parts).allMatch(part -> IpAddress.decimal(part, 255) >= 0);
  }
}
