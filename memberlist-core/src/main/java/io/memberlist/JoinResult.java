package io.memberlist;

import java.util.List;
import java.util.Optional;

/**
 * The result of a join.
 *
 * @param reached the number of addresses that responded, including the local node's
 * @param others how many of those belong to other nodes that accepted this one; 0 if still alone
 * @param failures the seeds that could not be joined, and why
 */
public record JoinResult(int reached, int others, List<SeedFailure> failures) {
  /** Creates an instance with a defensive copy of the list. */
  public JoinResult {
    failures = List.copyOf(failures);
  }

  /** Returns the name conflict that kept this node from joining any other, if there was one. */
  public Optional<NameTakenException> nameTaken() {
    return others > 0
        ? Optional.empty()
        : failures.stream()
            .map(SeedFailure::cause)
            .filter(NameTakenException.class::isInstance)
            .map(NameTakenException.class::cast)
            .findFirst();
  }
}
