package io.memberlist.cluster.internal.coordinator;

import io.memberlist.Node;
import io.memberlist.NodeState;
import io.memberlist.channel.Refusal;
import io.memberlist.cluster.internal.coordinator.CoordinatorMessage.Status;
import org.jspecify.annotations.Nullable;

/** What is known about one start of another instance. */
final class Peer {

  final long listedAt;

  Node node;

  /** The start in the member's metadata. */
  long announcedStart;

  /** When the member was last seen to be alive and not suspected. */
  long aliveAt;

  /** Whether the member has left the cluster gracefully. */
  boolean left;

  @Nullable Status status;

  /** Why the member takes no part in the election, if it has refused a message. */
  @Nullable Refusal refusal;

  /** The question that the member has yet to answer, or 0. */
  long question;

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

  Peer(Node node, long announcedStart, long now) {
    this.node = node;
    this.announcedStart = announcedStart;
    this.aliveAt = now;
    this.listedAt = now;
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

  /** Returns whether the member was running when the due time came, and is not on its way out. */
  boolean canMakeUpFor(DueTime time) {
    return isInLine() && role() != Role.DRAINING && upSince - time.since < 0;
  }

  /** Returns whether the member takes on due times from before its start, and is staying. */
  boolean canAdopt() {
    return status != null && status.adopts() && isInLine() && role() != Role.DRAINING;
  }

  boolean isInLine() {
    return start() >= 0 && role() != Role.RETIRED;
  }
}
