package io.memberlist.spring.internal.lifecycle;

import io.memberlist.MemberlistException;
import io.memberlist.NameTakenException;
import io.memberlist.NoSeedReachableException;
import io.memberlist.ProtocolMismatchException;
import io.memberlist.SeedFailure;
import io.memberlist.join.JoinFailure;
import io.memberlist.spring.autoconfigure.NotEnoughSeedsException;
import io.memberlist.transport.Address;
import java.util.LinkedHashMap;
import java.util.Map;

/** Describes a failed attempt to join in terms of the properties that can remedy it. */
public record JoinProblem(JoinFailure failure, int minSeeds) {

  /** The reason for a seed that answered, but whose members this node rejects. */
  public static final String REFUSED =
      "answered, but this node refuses the members there ('memberlist.cidrs-allowed' or an"
          + " AliveDelegate)";

  /** Returns the exception that a fail-fast start ends with. */
  MemberlistException exception() {
    var result = failure.result();
    return result.others() > 0
        ? new NotEnoughSeedsException(result.others(), minSeeds, result.failures())
        : failure.cause();
  }

  /**
   * Returns whether there are no seeds, or they all lead to this node. A name such as localhost may
   * also stand for a loopback address on which the node does not listen.
   */
  boolean namesNobodyElse(int ownPort) {
    var result = failure.result();
    return failure.seeds().isEmpty()
        || (result.reached() > 0
            && result.others() == 0
            && result.nameTaken().isEmpty()
            && result.failures().stream()
                .map(SeedFailure::address)
                .allMatch(
                    to ->
                        to != null
                            && to.getAddress().isLoopbackAddress()
                            && to.getPort() == ownPort));
  }

  /** Returns the reason for each seed. */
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

  /** Returns the reasons for a log line. A name conflict is the same for all seeds. */
  String text() {
    if (failure.cause() instanceof NameTakenException) {
      return commonReason();
    }
    var reasons = reasons();
    if (reasons.values().stream().anyMatch(reason -> reason.contains("could not decrypt"))) {
      return reasons + ". Set 'memberlist.secret-key' to the key that the members use now";
    }
    return reasons.isEmpty() ? "no seed is known yet" : reasons.toString();
  }

  /** Returns the reason for the seeds that did not fail on their own. */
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

  /** A seed may have several addresses. The port is named unless the seed states it. */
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
