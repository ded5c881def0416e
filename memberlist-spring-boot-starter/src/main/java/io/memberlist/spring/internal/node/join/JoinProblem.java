package io.memberlist.spring.internal.node.join;

import io.memberlist.MemberlistException;
import io.memberlist.NameTakenException;
import io.memberlist.NoSeedReachableException;
import io.memberlist.ProtocolMismatchException;
import io.memberlist.SeedFailure;
import io.memberlist.join.JoinFailure;
import io.memberlist.spring.internal.node.join.JoinBoard.Finding;
import io.memberlist.transport.Address;
import java.util.LinkedHashMap;
import java.util.Map;

/** Describes a failed attempt to join in terms of the properties that can remedy it. */
record JoinProblem(JoinFailure failure, int minSeeds) {

  /** The failure reason for a seed that answered, but whose members this node rejects. */
  public static final String REFUSED =
      "answered, but this node refuses the members there ('memberlist.cidrs-allowed' or an"
          + " AliveDelegate)";

  /** Returns the exception to throw at startup if {@code memberlist.join.fail-fast} is set. */
  MemberlistException exception() {
    var result = failure.result();
    return result.others() > 0
        ? new NotEnoughSeedsException(result.others(), minSeeds, result.failures())
        : failure.cause();
  }

  /**
   * Returns whether the seeds all lead to this node. Failures on loopback addresses with this
   * node's port are ignored, because localhost may also resolve to an address on which the node
   * does not listen.
   */
  boolean namesNobodyElse(int ownPort) {
    var result = failure.result();
    return result.reached() > 0
        && result.others() == 0
        && result.nameTaken().isEmpty()
        && result.failures().stream()
            .map(SeedFailure::address)
            .allMatch(
                to -> to != null && to.getAddress().isLoopbackAddress() && to.getPort() == ownPort);
  }

  /**
   * Returns what the attempt has found. A saved member that does not answer to its name has turned
   * this node away, because that is also how it rejects a wrong key.
   *
   * @param knowsOthers whether the node has other members now
   */
  Finding finding(boolean knowsOthers) {
    if (failure.alone()) {
      return Finding.ALONE;
    }
    if (metOtherKey()) {
      return Finding.OTHER_KEY;
    }
    boolean turnedAway =
        !failure.seedsMayBeStarting()
            || (failure.result().others() > 0 && !knowsOthers)
            || reasons().values().stream().anyMatch(why -> why.contains("no answer to this name"));
    return turnedAway ? Finding.TURNED_AWAY : Finding.SEEDS_AWAY;
  }

  private boolean metOtherKey() {
    return reasons().values().stream().anyMatch(why -> why.contains("could not decrypt"));
  }

  /** Returns why the attempt failed, for each seed. */
  Map<String, String> reasons() {
    var reasons = new LinkedHashMap<String, String>();
    if (failure.cause() instanceof NoSeedReachableException none) {
      none.failures().forEach(seed -> addReason(reasons, seed));
      return reasons;
    }
    if (failure.result().others() > 0) {
      failure.result().failures().forEach(seed -> addReason(reasons, seed));
    }
    failure.seeds().forEach(seed -> reasons.putIfAbsent(seed, commonReason()));
    return reasons;
  }

  /** Formats the failure reasons for a log line. A name conflict is stated once, not per seed. */
  String text() {
    if (failure.cause() instanceof NameTakenException) {
      return commonReason();
    }
    var reasons = reasons();
    if (metOtherKey()) {
      return reasons + ". Set 'memberlist.secret-key' to the key that the members use now";
    }
    return reasons.isEmpty() ? "no seed is known yet" : reasons.toString();
  }

  /** Returns the attempt's overall failure reason, used for seeds that have none of their own. */
  private String commonReason() {
    int answered = failure.result().others();
    if (answered > 0) {
      return answered < minSeeds
          ? "answered, but 'memberlist.join.min-seeds' is " + minSeeds
          : REFUSED;
    }
    if (failure.cause() instanceof NameTakenException taken) {
      return "the name "
          + taken.name()
          + " is taken by "
          + new Address(taken.holder(), null)
          + "; give each instance a 'memberlist.name' of its own, or leave it out";
    }
    return failure.cause() instanceof ProtocolMismatchException
        ? "incompatible protocol version"
        : "failed: " + failure.cause().getMessage();
  }

  /**
   * Adds a failure to its seed's reasons, of which there may be one per address. The port is
   * appended unless the seed includes it.
   */
  private static void addReason(Map<String, String> reasons, SeedFailure failure) {
    var address = failure.address();
    var reason =
        address == null || failure.seed().endsWith(":" + address.getPort())
            ? failure.reason()
            : failure.reason() + " (port " + address.getPort() + ")";
    reasons.merge(
        failure.seed(), reason, (one, other) -> one.contains(other) ? one : one + ", " + other);
  }
}
