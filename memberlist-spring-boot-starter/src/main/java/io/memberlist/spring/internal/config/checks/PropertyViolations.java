package io.memberlist.spring.internal.config.checks;

import io.memberlist.ConfigException.Violation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Collects violations for the properties under one prefix. Not thread-safe. */
public final class PropertyViolations {

  private static final int MAX_PORT = 65_535;

  private final String prefix;
  private final List<Violation> all = new ArrayList<>();

  /** Creates a collector for property names relative to the prefix, which ends with a dot. */
  public PropertyViolations(String prefix) {
    this.prefix = prefix;
  }

  /** Returns the violations in the order they were found. */
  public List<Violation> all() {
    return List.copyOf(all);
  }

  /** Adds a violation. */
  public PropertyViolations refuse(String name, Object value, String reason) {
    all.add(new Violation(prefix + name, value.toString(), reason));
    return this;
  }

  /** Checks that the duration is positive. */
  public PropertyViolations positive(String name, Duration value) {
    return !value.isPositive()
        ? refuse(name, Durations.format(value), "must be greater than 0")
        : this;
  }

  /** Checks that the duration is not negative. */
  public PropertyViolations notNegative(String name, Duration value) {
    return value.isNegative()
        ? refuse(name, Durations.format(value), "must not be negative")
        : this;
  }

  /** Checks that the duration is at least the given minimum. */
  public PropertyViolations atLeast(String name, Duration value, Duration min) {
    return value.compareTo(min) < 0
        ? refuse(name, Durations.format(value), "must be at least " + Durations.format(min))
        : this;
  }

  /** Checks that the number is at least the given minimum. */
  public PropertyViolations atLeast(String name, int value, int min) {
    return value < min ? refuse(name, value, "must be at least " + min) : this;
  }

  /** Checks that the value is a port number other than 0. */
  public PropertyViolations port(String name, int value) {
    return value < 1 || value > MAX_PORT
        ? refuse(name, value, "must be within 1.." + MAX_PORT)
        : this;
  }
}
