package io.memberlist.internal.log;

import java.util.Map;

/**
 * A line for the log. The core does not log itself, so that a simulation of thousands of nodes
 * stays quiet and the driver can limit the rate of what peers can cause.
 *
 * @param level how much it matters
 * @param area which logger: {@code state}, {@code probe}, {@code gossip}, {@code pushpull} or
 *     {@code security}
 * @param text one line; names from the network already escaped by the driver, not here
 * @param key lines of the same subject count as repeats, whatever they say
 * @param attributes what the text says once more for programs: {@code node}, {@code address},
 *     {@code state}, {@code reason}
 */
public record LogEvent(
    Level level, String area, String text, String key, Map<String, String> attributes) {

  /** A line that is its own subject. */
  public LogEvent(Level level, String area, String text) {
    this(level, area, text, text);
  }

  /** A line without facts. */
  public LogEvent(Level level, String area, String text, String key) {
    this(level, area, text, key, Map.of());
  }

  /** The same line with facts. */
  public LogEvent with(Map<String, String> attributes) {
    return new LogEvent(level, area, text, key, attributes);
  }

  /** As loggers have them. */
  public enum Level {
    DEBUG,
    INFO,
    WARN,
    ERROR
  }
}
