package io.memberlist.cli.table;

import java.net.URI;

/** Compares and shows the URLs of an application, which may contain passwords and tokens. */
final class Urls {

  private static final int HTTP_PORT = 80;
  private static final int HTTPS_PORT = 443;

  private Urls() {}

  /**
   * Returns whether credentials for the first URL may be sent to the second: within one origin, and
   * from port 80 to HTTPS on port 443 of the same host. Another port may be another program's.
   */
  static boolean shareCredentials(URI first, URI second) {
    boolean sameEndpoint = isHttps(first) == isHttps(second) && port(first) == port(second);
    boolean upgrade = port(first) == HTTP_PORT && isHttps(second) && port(second) == HTTPS_PORT;
    return first.getHost().equalsIgnoreCase(second.getHost()) && (sameEndpoint || upgrade);
  }

  static boolean isHttp(URI url) {
    return url.getHost() != null && (isHttps(url) || "http".equalsIgnoreCase(url.getScheme()));
  }

  private static boolean isHttps(URI url) {
    return "https".equalsIgnoreCase(url.getScheme());
  }

  private static int port(URI url) {
    return url.getPort() >= 0 ? url.getPort() : isHttps(url) ? HTTPS_PORT : HTTP_PORT;
  }

  /** Returns the scheme, the host and the port, without a user and password. */
  static String origin(URI url) {
    return url.getScheme() + "://" + url.getHost() + (url.getPort() < 0 ? "" : ":" + url.getPort());
  }

  /** Returns the origin and the path, without the path's parameters, such as a session id. */
  static String shown(URI url) {
    return origin(url) + url.getRawPath().replaceAll(";[^/]*", "");
  }
}
