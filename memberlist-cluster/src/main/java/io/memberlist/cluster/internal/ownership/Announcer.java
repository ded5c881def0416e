package io.memberlist.cluster.internal.ownership;

import io.memberlist.cluster.internal.standing.QuorumGuard;
import java.time.Duration;
import java.util.Collection;

/**
 * Builds and sends the local announcement. Its roster, the set of instances among which shards are
 * divided, is costly to change: every instance sends it to every other. So it is only included if
 * this instance uses shards, and is updated at most once per tick.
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

  /**
   * Sends the local announcement to the peers that need it. Returns how much longer the rate limit
   * may delay a changed roster, or zero if no change is waiting.
   */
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

  /**
   * Called every 200 ms to allow one more change of the announced set of instances. Returns whether
   * a change is waiting.
   */
  boolean tick() {
    renewed = false;
    return heldBack;
  }
}
