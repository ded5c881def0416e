package io.memberlist;

import java.util.List;
import java.util.stream.Collectors;

/** Thrown when a configuration is invalid. Reports all violations at once. */
public final class ConfigException extends MemberlistException {
  private static final long serialVersionUID = 1L;

  /**
   * A single invalid setting.
   *
   * @param field the setting name as in {@link Config}, with a dot for grouped settings
   * @param value the rejected value; never a key
   * @param reason a description of what is allowed
   */
  public record Violation(String field, String value, String reason) {
    @Override
    public String toString() {
      return field + " = " + value + ": " + reason;
    }
  }

  private final transient List<Violation> violations;

  /** Creates an exception for one or more violations. */
  public ConfigException(List<Violation> violations) {
    super(
        violations.stream()
            .map(Violation::toString)
            .collect(Collectors.joining("; ", "the configuration is not valid: ", "")));
    this.violations = List.copyOf(violations);
  }

  /** Returns all violations, in the order of the settings. */
  public List<Violation> violations() {
    return violations;
  }
}
