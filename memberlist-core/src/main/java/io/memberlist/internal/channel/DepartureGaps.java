package io.memberlist.internal.channel;

import io.memberlist.Node;
import io.memberlist.NodeState;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Turns the end of a member into a gap on the channels where it has no link, if it may have taken
 * its first messages with it: it has failed, has been restarted while suspected, or has left or
 * been restarted while this node was out of touch.
 */
final class DepartureGaps {

  /** A node may hear of a change before it finds out that it has been out of touch. */
  static final long FIND_OUT_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** A leave that is heard of within this time after an absence may have happened during it. */
  private static final long CATCH_UP_NANOS = TimeUnit.SECONDS.toNanos(10);

  private DepartureGaps() {}

  /** Takes a member that is dead or has left, after the receiver has. */
  static void report(Node member, ChannelSession session) {
    var handlerQueues = withoutLink(member.name(), 0, session);
    if (member.state() == NodeState.DEAD) {
      tell(handlerQueues, member, "it has been declared dead, perhaps before it could send any");
    } else if (!handlerQueues.isEmpty()) {
      long now = session.host.uptime();
      Runnable check =
          () -> {
            if (session.outOfTouchAt() > now - CATCH_UP_NANOS) {
              tell(handlerQueues, member, "it has left while this node was paused or out of reach");
            }
          };
      session.host.scheduleAt(now + FIND_OUT_NANOS, check);
    }
  }

  /** Takes a member that was restarted while one of the two was absent, and its new session. */
  static void restarted(Node member, long successor, ChannelSession session) {
    var handlerQueues = withoutLink(member.name(), successor, session);
    tell(
        handlerQueues,
        member,
        "it has been restarted while it or this node was paused or out of reach");
  }

  private static List<HandlerQueue> withoutLink(
      String member, long successor, ChannelSession session) {
    var sender = session.senderIfUsed();
    var peer = sender == null ? null : sender.peer(member);
    if (member.equals(session.host.localName())
        || (peer != null && peer.support == Peer.Support.NONE)) {
      return List.of();
    }
    return session.openHandlerQueues().stream()
        .filter(handlerQueue -> !session.hasLinkFrom(member, handlerQueue.name, successor))
        .toList();
  }

  private static void tell(List<HandlerQueue> handlerQueues, Node member, String reason) {
    for (var handlerQueue : handlerQueues) {
      handlerQueue.addDeparture(member, reason);
      handlerQueue.wake();
    }
  }
}
