package io.memberlist.internal.log;

import io.memberlist.internal.UntrustedText;
import io.memberlist.internal.guard.AsyncLog;
import io.memberlist.internal.log.LogEvent.Level;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.helpers.NOPLogger;

/**
 * A logger for lines that peers can cause at will. It writes the same line at most once a minute,
 * and at most 20 different lines a minute for each level. The next line that is written says how
 * many were suppressed.
 */
public final class RateLimitedLog {

  private static final long WINDOW_NANOS = 60_000_000_000L;
  private static final int MAX_LINES = 20;
  private static final int MAX_KEYS = 256;

  /** The destination of one area's lines. */
  public interface Sink {

    /** Returns whether lines of that level are logged. */
    boolean isEnabled(Level level);

    /**
     * Returns whether lines are rate-limited and escaped. A simulation wants every line as it is.
     */
    boolean isRateLimited();

    /** Writes a line. */
    void write(Level level, String line, @Nullable Throwable cause, Map<String, String> attributes);
  }

  /** Writes to SLF4J, with a line's attributes as key/value pairs. */
  record Process(Logger log) implements Sink {

    private static final boolean FLUENT = hasFluentApi();

    /**
     * Returns false for SLF4J 1.7, which lacks the API for key/value pairs. It tries a call,
     * because reflection would need a hint in a native image.
     */
    private static boolean hasFluentApi() {
      try {
        var unused = NOPLogger.NOP_LOGGER.atDebug();
        return true;
      } catch (NoSuchMethodError _) {
        return false;
      }
    }

    private static org.slf4j.event.Level toSlf4j(Level level) {
      return org.slf4j.event.Level.valueOf(level.name());
    }

    @Override
    public boolean isEnabled(Level level) {
      return switch (level) {
        case ERROR -> log.isErrorEnabled();
        case WARN -> log.isWarnEnabled();
        case INFO -> log.isInfoEnabled();
        case DEBUG -> log.isDebugEnabled();
      };
    }

    @Override
    public boolean isRateLimited() {
      return true;
    }

    @Override
    public void write(
        Level level, String line, @Nullable Throwable cause, Map<String, String> attributes) {
      if (!isEnabled(level)) {
        return; // saves the protocol thread a wait for the log's thread
      }
      if (!FLUENT) {
        AsyncLog.write(
            switch (level) {
              case ERROR -> () -> log.error(line, cause);
              case WARN -> () -> log.warn(line, cause);
              case INFO -> () -> log.info(line, cause);
              case DEBUG -> () -> log.debug(line, cause);
            });
        return;
      }
      var event = log.atLevel(toSlf4j(level)).setCause(cause);
      for (var attribute : attributes.entrySet()) {
        event =
            event.addKeyValue(
                "memberlist." + attribute.getKey(), UntrustedText.escape(attribute.getValue()));
      }
      var finalEvent = event;
      AsyncLog.write(() -> finalEvent.log(line));
    }
  }

  private final Sink sink;
  private final LongSupplier clock;
  private final Map<Level, Window> windows = new EnumMap<>(Level.class);
  private final Map<String, Long> lastLogged =
      new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Long> eldest) {
          return size() > MAX_KEYS;
        }
      };

  RateLimitedLog(Sink sink, LongSupplier clock) {
    this.sink = sink;
    this.clock = clock;
  }

  /** Returns a log that writes to SLF4J, given a monotonic clock in nanoseconds. */
  public static RateLimitedLog of(Logger log, LongSupplier clock) {
    return new RateLimitedLog(new Process(log), clock);
  }

  boolean isRateLimited() {
    return sink.isRateLimited();
  }

  /** Logs the text, escaped, unless the limit is reached. */
  public void log(Level level, String text) {
    log(text, level, text, null, Map.of());
  }

  /** Logs the text like {@link #log(Level, String)}, with a stack trace. */
  public void log(Level level, String text, Throwable cause) {
    log(text, level, text, cause, Map.of());
  }

  /** Logs the text like {@link #log(Level, String)}, treating lines with equal keys as repeats. */
  public void logWithKey(String key, Level level, String text) {
    log(key, level, text, null, Map.of());
  }

  /** Logs a line whose untrusted parts are escaped already, and which is therefore not cut. */
  public void logEscaped(Level level, String line) {
    long suppressed = tryAcquire(level, line);
    if (suppressed >= 0) {
      sink.write(level, withCount(line, suppressed), null, Map.of());
    }
  }

  private static String withCount(String line, long suppressed) {
    return suppressed == 0 ? line : line + " (" + suppressed + " lines suppressed)";
  }

  void write(LogEvent event) {
    log(event.key(), event.level(), event.text(), null, event.attributes());
  }

  private void log(
      String key,
      Level level,
      String text,
      @Nullable Throwable cause,
      Map<String, String> attributes) {
    if (!sink.isEnabled(level)) {
      return;
    }
    if (!sink.isRateLimited()) {
      sink.write(level, text, cause, attributes);
      return;
    }
    long suppressed =
        tryAcquire(level, UntrustedText.escape(key)); // escaping also truncates the key
    if (suppressed >= 0) {
      sink.write(level, withCount(UntrustedText.escape(text), suppressed), cause, attributes);
    }
  }

  /** Logs without a rate limit, for lines that peers cannot cause at will. */
  public void logUnlimited(Level level, String text, Map<String, String> attributes) {
    sink.write(level, sink.isRateLimited() ? UntrustedText.escape(text) : text, null, attributes);
  }

  /**
   * Returns how many lines were suppressed before this one, or -1 if this one is suppressed too.
   */
  private synchronized long tryAcquire(Level level, String key) {
    long now = clock.getAsLong();
    var window = windows.computeIfAbsent(level, l -> new Window(now));
    if (now - window.start >= WINDOW_NANOS) {
      window.start = now;
      window.lines = 0;
    }
    var last = lastLogged.get(key);
    if (last != null && now - last < WINDOW_NANOS || window.lines >= MAX_LINES) {
      window.suppressed++;
      return -1;
    }
    lastLogged.remove(key);
    lastLogged.put(key, now);
    window.lines++;
    long suppressed = window.suppressed;
    window.suppressed = 0;
    return suppressed;
  }

  /** Counts the lines of one level in the current minute. */
  private static final class Window {
    private long start;
    private int lines;
    private long suppressed;

    private Window(long start) {
      this.start = start;
    }
  }
}
