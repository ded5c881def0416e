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
  private static final int LINES = 20;
  private static final int REMEMBERED = 256;

  /** Takes the lines of one area of the log. */
  public interface Sink {

    /** Whether lines of that level are wanted. */
    boolean isEnabled(Level level);

    /** Whether what peers can cause at will is limited, and made fit for a log file. */
    boolean isRateLimited();

    /** Writes a line. */
    void write(Level level, String line, @Nullable Throwable cause, Map<String, String> facts);
  }

  /** The log of the process; what a line says is there once more as key/value pairs. */
  record Process(Logger log) implements Sink {

    private static org.slf4j.event.Level slf4j(Level level) {
      return org.slf4j.event.Level.valueOf(level.name());
    }

    @Override
    public boolean isEnabled(Level level) {
      return log.isEnabledForLevel(slf4j(level));
    }

    @Override
    public boolean isRateLimited() {
      return true;
    }

    @Override
    public void write(
        Level level, String line, @Nullable Throwable cause, Map<String, String> facts) {
      if (!isEnabled(level)) {
        return; // the core would wait for the log's thread to drop the line
      }
      var event = log.atLevel(slf4j(level)).setCause(cause);
      for (var fact : facts.entrySet()) {
        event = event.addKeyValue("memberlist." + fact.getKey(), LogText.escape(fact.getValue()));
      }
      var complete = event;
      AsyncLog.write(() -> complete.log(line));
    }
  }

  private final Sink sink;
  private final LongSupplier clock;
  private final Map<Level, Window> windows = new EnumMap<>(Level.class);
  private final Map<String, Long> lastLogged =
      new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Long> eldest) {
          return size() > REMEMBERED;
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
  public void logWithKey(String subject, Level level, String text) {
    log(subject, level, text, null, Map.of());
  }

  /** Logs what the core wants to say, its facts as key/value pairs. */
  void write(LogEvent event) {
    log(event.key(), event.level(), event.text(), null, event.attributes());
  }

  private void log(
      String subject,
      Level level,
      String text,
      @Nullable Throwable cause,
      Map<String, String> facts) {
    if (!sink.isEnabled(level)) {
      return;
    }
    if (!sink.isRateLimited()) {
      sink.write(level, text, cause, facts);
      return;
    }
    long omitted = admit(level, LogText.escape(subject)); // which limits its length as well
    if (omitted >= 0) {
      var line = LogText.escape(text) + (omitted == 0 ? "" : " (" + omitted + " lines suppressed)");
      sink.write(level, line, cause, facts);
    }
  }

  /** Logs without a limit: for what the node itself decides. */
  public void logUnlimited(Level level, String text, Map<String, String> facts) {
    sink.write(level, sink.isRateLimited() ? LogText.escape(text) : text, null, facts);
  }

  /** How many lines were left out before this one; -1 if this one is left out as well. */
  private synchronized long admit(Level level, String subject) {
    long now = clock.getAsLong();
    var window = windows.computeIfAbsent(level, l -> new Window(now));
    if (now - window.start >= WINDOW_NANOS) {
      window.start = now;
      window.lines = 0;
    }
    var last = lastLogged.get(subject);
    if (last != null && now - last < WINDOW_NANOS || window.lines >= LINES) {
      window.omitted++;
      return -1;
    }
    lastLogged.remove(subject);
    lastLogged.put(subject, now);
    window.lines++;
    long omitted = window.omitted;
    window.omitted = 0;
    return omitted;
  }

  /** What was logged at one level within the present minute. */
  private static final class Window {
    private long start;
    private int lines;
    private long omitted;

    private Window(long start) {
      this.start = start;
    }
  }
}
