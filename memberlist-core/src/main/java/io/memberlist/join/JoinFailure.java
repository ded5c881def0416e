package io.memberlist.join;

import io.memberlist.JoinResult;
import io.memberlist.MemberlistException;
import io.memberlist.NoSeedReachableException;
import io.memberlist.SeedFailure;
import java.util.ArrayList;
import java.util.List;

/**
 * Why an attempt of a {@link RetryingJoin} has left the node without enough other members.
 *
 * @param seeds the seeds that were tried
 * @param result the answers; empty if {@code Memberlist.join} threw the cause
 * @param cause the failure as an exception, which {@link RetryingJoin#await()} throws for the last
 *     attempt
 * @param alone whether this node is its own only seed, or was told to need no other. It is then the
 *     first member of its cluster, which is no error.
 */
public record JoinFailure(
    List<String> seeds, JoinResult result, MemberlistException cause, boolean alone) {

  private static final String ONLY_LOCAL = "only this node itself answered";
  private static final String TIMED_OUT = "timed out after ";

  /** How the reasons begin that a seed causes while it is starting or stopping. */
  private static final List<String> SEED_IS_AWAY =
      List.of(
          ONLY_LOCAL,
          TIMED_OUT,
          "connection refused",
          "unreachable",
          "unknown host",
          "name server failed",
          "no answer to this name");

  /** Creates an instance with a defensive copy of the list. */
  public JoinFailure {
    seeds = List.copyOf(seeds);
  }

  static JoinFailure of(List<String> seeds, MemberlistException cause) {
    return new JoinFailure(seeds, new JoinResult(0, 0, List.of()), cause, false);
  }

  static JoinFailure of(List<String> seeds, JoinResult result, int minSeeds) {
    if (result.nameTaken().isPresent()) {
      return new JoinFailure(seeds, result, result.nameTaken().get(), false);
    }
    if (result.others() > 0) {
      var text =
          result.others() < minSeeds
              ? " of the seeds answered, but " + minSeeds + " are required"
              : " of the seeds answered, but this node refuses the members there";
      return new JoinFailure(seeds, result, new MemberlistException(result.others() + text), false);
    }
    var failures = new ArrayList<>(result.failures());
    boolean alone = minSeeds == 0 || (failures.isEmpty() && seeds.size() == 1);
    for (var seed : seeds) {
      if (result.failures().stream().noneMatch(failure -> failure.seed().equals(seed))) {
        var cause = new MemberlistException(seed + ": " + ONLY_LOCAL);
        failures.add(new SeedFailure(seed, null, ONLY_LOCAL, cause));
      }
    }
    var cause = new NoSeedReachableException(failures);
    return new JoinFailure(seeds, result, cause, alone && result.reached() > 0);
  }

  /**
   * Returns whether the seeds may merely not have started yet, so that waiting can help. It cannot
   * with a wrong key, for example.
   */
  public boolean seedsMayBeStarting() {
    if (seeds.isEmpty()) {
      return true;
    }
    boolean tooFewSeeds = result.others() > 0 && result.nameTaken().isEmpty();
    if (cause instanceof NoSeedReachableException none) {
      return none.failures().stream().allMatch(JoinFailure::isAway);
    }
    return tooFewSeeds && result.failures().stream().allMatch(JoinFailure::isAway);
  }

  private static boolean isAway(SeedFailure seed) {
    return SEED_IS_AWAY.stream().anyMatch(seed.reason()::startsWith);
  }

  /** Returns whether every seed timed out, which says nothing about what is wrong. */
  boolean timedOut() {
    return cause instanceof NoSeedReachableException none
        && !none.failures().isEmpty()
        && none.failures().stream().allMatch(failure -> failure.reason().startsWith(TIMED_OUT));
  }
}
