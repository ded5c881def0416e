package io.memberlist.cluster.internal.ownership;

import io.memberlist.cluster.internal.standing.QuorumGuard;
import java.time.Duration;
import java.util.Collection;

/**
 * Builds and sends the message that tells peers this instance's ownership state. Its roster, the
 * set of instances among which shards are divided, is costly to change: every instance sends it to
 * every other. So the roster is only included if this instance uses shards, and is updated at most
 * once per 200 ms timer tick.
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
   * Sends this instance's state to the peers that need it. Changes of the roster (the instances
   * among which shards are divided) are rate-limited. Returns how much longer such a change may
   * remain unsent, or zero if none is waiting.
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
   * Starts a new 200 ms period. In each period, {@link #announce} sends peers at most one new shard
   * assignment. Returns true if it has held one back and must therefore be called again.
   */
  boolean tick() {
    renewed = false;
    return heldBack;
  }
}
