package io.memberlist.cluster.internal.coordinator;

import io.memberlist.Node;
import io.memberlist.NodeState;
import io.memberlist.channel.Refusal;
import io.memberlist.cluster.internal.coordinator.CoordinatorMessage.Claim;
import io.memberlist.cluster.internal.coordinator.CoordinatorMessage.Status;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What is known about one start of another instance. */
final class Peer {

  final long listedAt;

  /** The start that was in the member's metadata when it was listed. */
  final long listedStart;

  Node node;

  /** The start in the member's metadata. */
  long announcedStart;

  /** When the member was last seen to be alive and not suspected. */
  long aliveAt;

  /** When the member dropped out of the list without having been heard. */
  long goneAt;

  /** Whether the member has left the cluster gracefully. */
  boolean left;

  @Nullable Status status;

  /** Why the member takes no part in the election, if it has refused a message. */
  @Nullable Refusal refusal;

  /** The question that the member has yet to answer, or 0. */
  long question;

  /** When the member was last asked. */
  long askedAt;

  /** Whether the member has answered once, and so has had the chance to correct its start. */
  boolean introduced;

  /** Whether the member has been asked since it was first heard from. */
  boolean askedBack;

  /** Whether the member was listed before this instance had heard from any other. */
  boolean found;

  /** Whether the member, by its last word, does not list this instance at its present address. */
  boolean overlooksLocal;

  /** Since when the member is known to have been running. */
  long upSince;

  /** Whether the member's metadata says that it is ready. It counts unless it takes part. */
  boolean seemsReady;

  final Readiness readiness;

  /** By how many milliseconds the member's clock is ahead of this instance's. */
  long clockLead;

  /** Whether the latest due time that the member announced had not come on this instance. */
  boolean announcesEarly;

  boolean warnedOfClock;

  Peer(Node node, long announcedStart, boolean seemsReady, long now) {
    this.seemsReady = seemsReady;
    this.readiness = new Readiness(seemsReady);
    this.node = node;
    this.announcedStart = announcedStart;
    this.aliveAt = now;
    this.listedAt = now;
    this.listedStart = announcedStart;
    this.upSince = now;
  }

  String name() {
    return node.name();
  }

  boolean isAlive() {
    return node.state() == NodeState.ALIVE;
  }

  /** Returns whether the member runs a coordinator, or may turn out to. */
  boolean takesPart() {
    return refusal == null;
  }

  /** Returns whether the member counts towards the minimum number of instances. */
  boolean counts() {
    return takesPart() || announcedStart >= 0;
  }

  /** Returns whether the member is an instance of a version without channels. */
  boolean isLegacy() {
    return refusal == Refusal.NO_CHANNELS && counts();
  }

  /**
   * Returns whether the member may be the coordinator without being able to say so. It cannot
   * answer a restarted instance while it still lists that name at a former address.
   */
  boolean mayHoldUnheard() {
    return found && status == null && takesPart();
  }

  Role role() {
    return status == null ? Role.WAITING : status.role();
  }

  long start() {
    return status == null ? announcedStart : status.start();
  }

  /**
   * Returns whether the member is of a version that tells of neither its jobs nor its readiness.
   */
  boolean isOlderVersion() {
    return isLegacy() || (status != null && status.profile() == null && role() != Role.RETIRED);
  }

  boolean isReady(boolean ifUnknown) {
    var profile = status == null ? null : status.profile();
    if (profile != null) {
      return profile.ready();
    }
    return takesPart() ? ifUnknown : readiness.isReady();
  }

  /** Returns whether the member has said that it lacks a job, or has no guarded work at all. */
  boolean lacks(String job) {
    return refusal != null
        ? !isLegacy()
        : status != null && status.profile() != null && status.claim(job) == null;
  }

  Map<String, Claim> jobs() {
    var profile = status == null ? null : status.profile();
    return profile == null ? Map.of() : profile.jobs();
  }
}
