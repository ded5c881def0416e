package io.memberlist.cluster.internal.ownership;

import io.memberlist.cluster.internal.standing.QuorumGuard;
import java.time.Duration;
import java.util.Collection;

/**
 * Composes the local announcement. Every instance tells every other one of a new roster, so only an
 * instance that has shards does it, and at most once per tick.
 */
final class Announcer {

  private final String application;
  private final Announcements peers;
  private ShardAssignment roster = ShardAssignment.EMPTY;
  private boolean renewed;
  private boolean heldBack;

  Announcer(String application, Announcements peers) {
    this.application = application;
    this.peers = peers;
  }

  /** Sends what is due, and returns how long a new roster may still be held back. */
  Duration announce(boolean ready, ApplicationOwners own, Collection<String> applications) {
    var shards = own.shardSets();
    var current = shards.isEmpty() ? ShardAssignment.EMPTY : own.division().roster();
    if (!renewed && !current.equals(roster)) {
      roster = current;
      renewed = true;
    }
    heldBack = !current.equals(roster);
    var announced = ready ? roster : ShardAssignment.EMPTY;
    peers.send(new Announcement(application, ready, shards, announced), applications);
    return heldBack ? QuorumGuard.TICK : Duration.ZERO;
  }

  /** Allows the next roster, and returns whether one is waiting. */
  boolean tick() {
    renewed = false;
    return heldBack;
  }
}
