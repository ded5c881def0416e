package io.memberlist.spring.internal.ui;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.Resource;

/** The page's paths, limits and response headers. */
final class UiPaths {

  /** The server's timeout for a stream. The hub normally ends it a minute earlier. */
  static final long STREAM_MINUTES = 31;

  static final String RETRY_AFTER_SECONDS = "10";

  /**
   * The assets are outside Boot's static locations, which are served even if the page is disabled.
   */
  static final Resource ASSETS = new ClassPathResource("io/memberlist/spring/ui/page/");

  static final Resource INDEX = new ClassPathResource("io/memberlist/spring/ui/page/index.html");

  static final Map<String, String> HEADERS =
      Map.of(
          "Content-Security-Policy",
          "default-src 'self'; base-uri 'none'; form-action 'self'; frame-ancestors 'none'; "
              + "object-src 'none'; require-trusted-types-for 'script'; trusted-types lit-html",
          "X-Content-Type-Options",
          "nosniff",
          "Referrer-Policy",
          "no-referrer",
          "Cross-Origin-Opener-Policy",
          "same-origin",
          "Cross-Origin-Resource-Policy",
          "same-origin",
          "Permissions-Policy",
          "camera=(), microphone=(), geolocation=()",
          "X-Accel-Buffering",
          "no");

  private static final int MAX_CLIENTS = 256;

  private UiPaths() {}

  /**
   * Returns the key of a lookup, or an empty text if there is no readable one. The page sends it in
   * Base64, because a long key outside ASCII would exceed the web server's limit when escaped.
   */
  static String key(Function<String, Optional<String>> parameters) {
    try {
      return parameters
          .apply("base64")
          .map(text -> new String(Base64.getUrlDecoder().decode(text), StandardCharsets.UTF_8))
          .or(() -> parameters.apply("key"))
          .orElse("");
    } catch (IllegalArgumentException _) {
      return "";
    }
  }

  /**
   * Returns where to redirect a request without the trailing slash that the page's relative links
   * need. Adding only the slash would loop where a filter or a proxy removes it.
   */
  static URI index(URI request) {
    return URI.create(request.getRawPath() + "/index.html");
  }

  /** Returns the validated maximum number of open pages. */
  static int maxClients(MemberlistUiProperties properties) {
    int clients = properties.getMaxClients();
    if (clients < 1 || clients > MAX_CLIENTS) {
      throw new InvalidConfigurationPropertyValueException(
          "memberlist.ui.max-clients", clients, "It must be 1 to " + MAX_CLIENTS + ".");
    }
    return clients;
  }
}
