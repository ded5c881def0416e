package io.memberlist.spring.internal.actuate;

import io.memberlist.Memberlist;
import io.memberlist.cluster.keys.ClusterKeys;
import io.memberlist.cluster.keys.KeyRotation;
import io.memberlist.cluster.keys.KeyRotationException;
import io.memberlist.spring.internal.actuate.OperationDescriptors.KeyChange;
import io.memberlist.spring.internal.actuate.OperationDescriptors.Obstacles;
import io.memberlist.spring.internal.node.join.JoinBoard;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** The endpoint's operations on the keyrings of all members. */
final class ClusterKeyOperations {

  /**
   * How long to wait for a key change. Each of its steps has its own timeout, so this one expires
   * only if the local node fails.
   */
  private static final int WAIT_SECONDS = 60;

  private static final String OUTDATED =
      "The outdated members have no keyring file, and were started with an old key. Once that is"
          + " removed, they can restart only with the new key in their configuration.";

  private static final String NOT_HELD =
      "No member holds a key with this fingerprint, so nothing was removed.";

  private final Memberlist memberlist;
  private final JoinBoard board;
  private final @Nullable KeyRotation rotation;

  ClusterKeyOperations(Memberlist memberlist, JoinBoard board, @Nullable KeyRotation rotation) {
    this.memberlist = memberlist;
    this.board = board;
    this.rotation = rotation;
  }

  KeyChange rotate(@Nullable String key, @Nullable Boolean primary) {
    if (Boolean.FALSE.equals(primary)) {
      throw EndpointException.badRequest("This call always makes the key primary.", "primary");
    }
    var decoded = KeyOperations.decode(key);
    return describe(await(rotation().rotate(decoded)), null);
  }

  KeyChange remove(String fingerprint) {
    try {
      var keys = await(rotation().remove(fingerprint));
      return describe(keys, keys.changed() ? null : NOT_HELD);
    } catch (IllegalArgumentException _) {
      throw EndpointException.badRequest(
          "The path must end with a fingerprint of 16 hexadecimal digits.", "fingerprint");
    }
  }

  void dismiss(String member) {
    if (rotation != null) {
      rotation.dismiss(member);
    }
  }

  /** Returns whether any member remembers this one as failed, which would block a key change. */
  boolean isMissed(String member) {
    return rotation != null
        && await(rotation.missing().exceptionally(refused -> Set.of())).contains(member);
  }

  private KeyRotation rotation() {
    if (rotation == null) {
      throw EndpointException.conflict(
          "Member '%s' does not take part; set 'memberlist.encryption.rotation.enabled' on all."
              .formatted(memberlist.config().name()));
    }
    if (memberlist.status() != Memberlist.Status.RUNNING) {
      throw EndpointException.status(memberlist.status());
    }
    var join = board.status();
    boolean searching = !join.joined() && (!join.seeds().isEmpty() || join.lastFailure() != null);
    if (searching && memberlist.numMembers() == 1) {
      throw EndpointException.conflict(
          "This instance has not joined its cluster, and would change only its own keys. Call"
              + " another one, or use '/keys' if it is the only one.");
    }
    return rotation;
  }

  private static KeyChange describe(ClusterKeys keys, @Nullable String urgent) {
    var warning = urgent != null || keys.outdated().isEmpty() ? urgent : OUTDATED;
    return new KeyChange(keys.members(), keys.keys(), keys.changed(), keys.outdated(), warning);
  }

  private static <T> T await(CompletableFuture<T> call) {
    try {
      return call.get(WAIT_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof KeyRotationException refusal) {
        var error = String.valueOf(refusal.getMessage());
        throw new EndpointException(
            EndpointException.CONFLICT, new Obstacles(error, refusal.members()), error);
      }
      throw new IllegalStateException("the change of keys has failed", e);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw unfinished();
    } catch (TimeoutException _) {
      throw unfinished();
    }
  }

  private static EndpointException unfinished() {
    return EndpointException.of(
        EndpointException.GATEWAY_TIMEOUT, "The call has not finished; repeat it.", null);
  }
}
