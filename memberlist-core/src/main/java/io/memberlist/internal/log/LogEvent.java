package io.memberlist.internal.log;

import java.util.Map;

/**
 * A line for the log. The protocol emits these instead of logging, so that a simulation of
 * thousands of nodes stays quiet and production can limit their rate.
 *
 * @param level the severity
 * @param area the logger: {@code state}, {@code probe}, {@code gossip}, {@code pushpull} or {@code
 *     security}
 * @param text the message, which is escaped only when it is written
 * @param key identifies repeats: lines with equal keys count as the same, whatever their text
 * @param attributes the values in the text, for structured logs: {@code node}, {@code address},
 *     {@code state}, {@code reason}
 */
public record LogEvent(
    Level level, String area, String text, String key, Map<String, String> attributes) {

  /** Creates a line whose text is also its key. */
  public LogEvent(Level level, String area, String text) {
    this(level, area, text, text);
  }

  /** Creates a line without attributes. */
  public LogEvent(Level level, String area, String text, String key) {
    this(level, area, text, key, Map.of());
  }

  /** Returns a copy with the given attributes. */
  public LogEvent with(Map<String, String> attributes) {
    return new LogEvent(level, area, text, key, attributes);
  }

  /** The severities, named as in SLF4J. */
  public enum Level {
    DEBUG,
    INFO,
    WARN,
    ERROR
  }
}
