package io.memberlist.internal.net;

import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Locale;

/**
 * Tells a refused connection from one that the operating system gave up on. The JDK throws a {@link
 * ConnectException} for both, whose text may be in the system's language.
 */
public final class ConnectFailures {

  /**
   * Just below the shortest time after which a system can be set to give up, 3 s on Linux. Windows
   * repeats a refused attempt and reports the refusal after 2 s.
   */
  private static final Duration SLOWEST_REFUSAL = Duration.ofMillis(2900);

  /** The operating system gave up connecting before the caller's own timeout was over. */
  public static final class SystemTimeoutException extends SocketTimeoutException {
    private static final long serialVersionUID = 1L;

    private final Duration elapsed;

    private SystemTimeoutException(String message, Duration elapsed) {
      super(message);
      this.elapsed = elapsed;
    }

    /** Returns how long the system tried. */
    public Duration elapsed() {
      return elapsed;
    }
  }

  private ConnectFailures() {}

  /**
   * Returns the exception itself for a refusal, otherwise a {@link SystemTimeoutException}. The
   * text decides if it is in English, as it always is on Windows. Otherwise the elapsed time does.
   *
   * @param target the address, for the message
   */
  public static IOException classify(ConnectException e, Duration elapsed, String target) {
    var text = String.valueOf(e.getMessage()).toLowerCase(Locale.ROOT);
    boolean early = elapsed.compareTo(SLOWEST_REFUSAL) < 0;
    if (text.contains("refused") || early && !text.contains("timed out")) {
      return e;
    }
    var timedOut =
        new SystemTimeoutException("no answer from " + target + ": " + e.getMessage(), elapsed);
    timedOut.initCause(e);
    return timedOut;
  }
}
