package io.memberlist.internal.channel;

import io.memberlist.Node;
import io.memberlist.NodeState;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Turns the end of a member into a gap on the channels where it has no link, if it may have taken
 * its first messages with it: it has failed, or has left while this node was out of touch.
 */
final class Departures {

  /** A node may hear of a leave before it finds out that it has been out of touch. */
  private static final long FIND_OUT_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** A leave that is heard of within this time after an absence may have happened during it. */
  private static final long CATCH_UP_NANOS = TimeUnit.SECONDS.toNanos(10);

  private Departures() {}

  /** Takes a member that is dead or has left, after the receiver has. */
  static void report(Node member, ChannelSession session) {
    var lanes = withoutLink(member.name(), session);
    if (member.state() == NodeState.DEAD) {
      tell(lanes, member, "it has been declared dead, perhaps before it could send any");
    } else if (!lanes.isEmpty()) {
      long now = session.host.uptime();
      Runnable check =
          () -> {
            if (session.outOfTouchAt() > now - CATCH_UP_NANOS) {
              tell(lanes, member, "it has left while this node was paused or out of reach");
            }
          };
      session.host.scheduleAt(now + FIND_OUT_NANOS, check);
    }
  }

  private static List<Lane> withoutLink(String member, ChannelSession session) {
    var sender = session.senderIfUsed();
    var peer = sender == null ? null : sender.peer(member);
    if (member.equals(session.host.localName())
        || (peer != null && peer.support == Peer.Support.NONE)) {
      return List.of();
    }
    return session.lanes.values().stream()
        .filter(lane -> !Witness.owns(lane.name) && !session.hasLinkFrom(member, lane.name))
        .sorted(Comparator.comparing(lane -> lane.name))
        .toList();
  }

  private static void tell(List<Lane> lanes, Node member, String reason) {
    for (var lane : lanes) {
      lane.addDeparture(member, reason);
      lane.wake();
    }
  }
}
