package io.memberlist.spring.internal.config.checks;

import io.memberlist.ConfigException.Violation;
import java.util.List;
import java.util.stream.Collectors;

/** Thrown when {@code memberlist} properties are invalid. May report several violations. */
public final class InvalidMemberlistPropertyException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final transient List<Violation> violations;

  /**
   * Creates an exception for the given violations.
   *
   * @param violations the violations; the {@code field} of each is the full name of a property
   */
  public InvalidMemberlistPropertyException(List<Violation> violations) {
    super(
        violations.stream()
            .map(Violation::toString)
            .collect(Collectors.joining("; ", "The memberlist configuration is not valid: ", "")));
    this.violations = List.copyOf(violations);
  }

  /** Returns the violations. The {@code field} of each is the full name of a property. */
  public List<Violation> getViolations() {
    return violations;
  }
}
