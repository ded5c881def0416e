package io.memberlist.internal.log;

import io.memberlist.transport.Address;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Formats values for log lines and exception messages. */
public final class LogText {

  private static final int MAX_LENGTH = 300;

  /** Matches control characters, line separators and characters that change the text direction. */
  private static final Pattern UNSAFE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}\\p{Cs}]");

  private LogText() {}

  /** Escapes untrusted text to a single line, and truncates it to 300 characters. */
  static String escape(String text) {
    boolean tooLong =
        text.length() > MAX_LENGTH && text.codePointCount(0, text.length()) > MAX_LENGTH;
    var shortened =
        tooLong ? text.substring(0, text.offsetByCodePoints(0, MAX_LENGTH)) + "..." : text;
    var unsafe = UNSAFE.matcher(shortened);
    return unsafe.find()
        ? unsafe.replaceAll(found -> String.format("\\\\u%04x", found.group().codePointAt(0)))
        : shortened;
  }

  /** Returns the exception's message, or its type if it has none. */
  public static String of(Throwable e) {
    return Objects.requireNonNullElse(e.getMessage(), e.getClass().getSimpleName());
  }

  /** Formats a duration such as {@code 10 s}, {@code 1.5 s} or {@code 50 ms}. */
  public static String of(Duration duration) {
    long millis = duration.toMillis();
    if (millis < 1000) {
      return millis + " ms";
    }
    return millis % 1000 == 0
        ? millis / 1000 + " s"
        : String.format(Locale.ROOT, "%.1f s", millis / 1000.0);
  }

  /** Formats an address as host and port. */
  public static String of(@Nullable InetSocketAddress address) {
    return address == null ? "<unknown address>" : new Address(address, null).toString();
  }

  /** Returns the host without the port, which differs for each stream. */
  public static String host(@Nullable InetSocketAddress address) {
    return address == null ? "<unknown address>" : address.getHostString();
  }
}
