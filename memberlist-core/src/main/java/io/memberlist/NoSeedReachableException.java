package io.memberlist;

import java.util.List;
import java.util.stream.Collectors;

/** Thrown when no seed responds to a join. */
public final class NoSeedReachableException extends MemberlistException {
  private static final long serialVersionUID = 1L;

  private final transient List<SeedFailure> failures;

  /** Creates an exception with the failure of each seed. */
  public NoSeedReachableException(List<SeedFailure> failures) {
    super(
        failures.stream()
            .map(f -> f.seed() + ": " + f.reason())
            .collect(Collectors.joining("; ", "none of the seeds answered: ", "")));
    this.failures = List.copyOf(failures);
    failures.forEach(f -> addSuppressed(f.cause()));
  }

  /** Returns the failure of each seed. */
  public List<SeedFailure> failures() {
    return failures;
  }
}
