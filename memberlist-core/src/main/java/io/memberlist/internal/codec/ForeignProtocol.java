package io.memberlist.internal.codec;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Recognises other protocols by their first bytes, so that health checks, scrapers and port
 * scanners are not reported as faults of the cluster.
 */
public final class ForeignProtocol {

  private static final int PREFIX_LENGTH = 16;

  /**
   * The patterns cannot match a memberlist message, which never starts with a printable character.
   * A lone line feed or carriage return is not matched, because both are type bytes.
   */
  private static final Map<Pattern, String> PROTOCOLS = new LinkedHashMap<>();

  static {
    add(
        "(GET|HEAD|POST|PUT|DELETE|OPTIONS|PATCH|CONNECT|TRACE) .*|PRI \\* HTTP.*",
        "HTTP (a health check or a scraper?)");
    add("\u0016\u0003.*", "TLS (an HTTPS health check or a scraper?)");
    add("SSH-.*", "SSH (a port scanner?)");
    add(
        "PROXY .*|\r\n\r\n\0\r\nQUIT\n.*",
        "the PROXY protocol (a load balancer in front of the port?)");
    add("(\\*\\d+\r\n|PING\r?\n|INFO\r?\n).*", "Redis (a client with the wrong port?)");
    add("[ -~]|[ -~\r\n\t]{2,}", "plain text (a check whether the port is open?)");
  }

  private ForeignProtocol() {}

  private static void add(String prefixPattern, String protocol) {
    PROTOCOLS.put(Pattern.compile(prefixPattern, Pattern.DOTALL), protocol);
  }

  /** Wraps a stream so that {@link #of(InputStream)} can read its first bytes again. */
  public static InputStream rewindable(InputStream stream) {
    var marked = new BufferedInputStream(stream);
    marked.mark(PREFIX_LENGTH);
    return marked;
  }

  /**
   * Describes the protocol that the peer seems to speak, or returns null if it could be
   * memberlist's. This method reads only bytes that have already arrived.
   */
  public static @Nullable String of(InputStream marked) {
    try {
      marked.reset();
      var prefix = marked.readNBytes(Math.min(marked.available(), PREFIX_LENGTH));
      return of(prefix, 0, prefix.length);
    } catch (IOException _) {
      return null; // Input that has outrun the mark was being read as a message.
    }
  }

  /** Like {@link #of(InputStream)}, but for a packet. */
  public static @Nullable String of(byte[] bytes, int offset, int length) {
    var prefix =
        new String(bytes, offset, Math.min(length, PREFIX_LENGTH), StandardCharsets.ISO_8859_1);
    for (var protocol : PROTOCOLS.entrySet()) {
      if (protocol.getKey().matcher(prefix).matches()) {
        return protocol.getValue();
      }
    }
    return null;
  }
}
