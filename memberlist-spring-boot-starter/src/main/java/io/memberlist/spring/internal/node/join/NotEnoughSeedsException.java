package io.memberlist.spring.internal.node.join;

import io.memberlist.MemberlistException;
import io.memberlist.SeedFailure;
import java.util.List;

/**
 * Thrown with {@code memberlist.join.fail-fast} if another node responds, but this one knows fewer
 * other members than {@code memberlist.join.min-seeds} requires. Either too few seeds responded, or
 * this node rejects their members.
 */
public final class NotEnoughSeedsException extends MemberlistException {
  private static final long serialVersionUID = 1L;

  private final int answered;
  private final int wanted;
  private final transient List<SeedFailure> failures;

  /**
   * Creates an exception for the given outcome of a join.
   *
   * @param answered the number of addresses that responded
   * @param wanted the number of other members required
   * @param failures the failures of the other seeds
   */
  public NotEnoughSeedsException(int answered, int wanted, List<SeedFailure> failures) {
    super(
        answered < wanted
            ? answered + " of the seeds answered, but " + wanted + " are required"
            : answered + " of the seeds " + JoinProblem.REFUSED);
    this.answered = answered;
    this.wanted = wanted;
    this.failures = List.copyOf(failures);
  }

  /** Returns the number of addresses that responded, excluding the local node's; at least 1. */
  public int getAnswered() {
    return answered;
  }

  /** Returns the number of other members required: {@code memberlist.join.min-seeds}. */
  public int getWanted() {
    return wanted;
  }

  /** Returns the failures of the seeds that could not be joined. */
  public List<SeedFailure> getFailures() {
    return failures;
  }
}
