package io.memberlist.internal.log;

import io.memberlist.transport.Address;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Formats values for log lines and exception messages. */
public final class LogText {

  private LogText() {}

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
