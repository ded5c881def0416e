package io.memberlist.internal.log;

import io.memberlist.internal.guard.AsyncLog;
import io.memberlist.internal.log.LogEvent.Level;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * A logger for what peers can cause: the same line at most once a minute, different ones at most 20
 * a minute for each level. How many were left out is said with the next line that gets through.
 */
public final class RateLimitedLog {

  private static final long WINDOW_NANOS = 60_000_000_000L;
  private static final int MAX_LINES = 20;
  private static final int MAX_KEYS = 256;

  /** Takes the lines of one area of the log. */
  public interface Sink {

    /** Whether lines of that level are wanted. */
    boolean isEnabled(Level level);

    /** Whether what peers can cause at will is limited, and made fit for a log file. */
    boolean isRateLimited();

    /** Writes a line. */
    void write(Level level, String line, @Nullable Throwable cause, Map<String, String> attributes);
  }

  /** The log of the process; what a line says is there once more as key/value pairs. */
  record Process(Logger log) implements Sink {

    private static org.slf4j.event.Level toSlf4j(Level level) {
      return org.slf4j.event.Level.valueOf(level.name());
    }

    @Override
    public boolean isEnabled(Level level) {
      return log.isEnabledForLevel(toSlf4j(level));
    }

    @Override
    public boolean isRateLimited() {
      return true;
    }

    @Override
    public void write(
        Level level, String line, @Nullable Throwable cause, Map<String, String> attributes) {
      if (!isEnabled(level)) {
        return; // the core would wait for the log's thread to drop the line
      }
      var event = log.atLevel(toSlf4j(level)).setCause(cause);
      for (var attribute : attributes.entrySet()) {
        event = event.addKeyValue("memberlist." + attribute.getKey(), LogText.escape(attribute.getValue()));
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

  /** Whether there is any limit. */
  boolean isRateLimited() {
    return sink.isRateLimited();
  }

  /** Logs the text, escaped, unless the limit is reached. */
  public void log(Level level, String text) {
    log(text, level, text, null, Map.of());
  }

  /** As {@link #log(Level, String)}, with the stack trace of what went wrong. */
  public void log(Level level, String text, Throwable cause) {
    log(text, level, text, cause, Map.of());
  }

  /** As {@link #log(Level, String)}; lines of the same subject count as the same line. */
  public void logWithKey(String key, Level level, String text) {
    log(key, level, text, null, Map.of());
  }

  /** Logs what the core wants to say, its facts as key/value pairs. */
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
    long suppressed = tryAcquire(level, LogText.escape(key)); // which limits its length as well
    if (suppressed >= 0) {
      var line = LogText.escape(text) + (suppressed == 0 ? "" : " (" + suppressed + " lines suppressed)");
      sink.write(level, line, cause, attributes);
    }
  }

  /** Logs without a limit: for what the node itself decides. */
  public void logUnlimited(Level level, String text, Map<String, String> attributes) {
    sink.write(level, sink.isRateLimited() ? LogText.escape(text) : text, null, attributes);
  }

  /** How many lines were left out before this one; -1 if this one is left out as well. */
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

  /** What was logged at one level within the present minute. */
  private static final class Window {
    private long start;
    private int lines;
    private long suppressed;

    private Window(long start) {
      this.start = start;
    }
  }
}
