package io.memberlist.internal.channel;

import io.memberlist.Node;
import io.memberlist.NodeState;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Reports possible message loss (a gap) when a member's process ends, on the channels where nothing
 * has arrived from it: all that it sent there may have been lost. This applies if the member was
 * declared dead, restarted while suspected, or left or restarted while this node was paused or
 * unreachable.
 */
final class DepartureGaps {

  /**
   * After hearing that a member has left or restarted, this node allows this long to find out that
   * it was itself paused or unreachable, and so may have missed the member's messages. The news can
   * arrive before this node has noticed its own outage.
   */
  static final long FIND_OUT_NANOS = TimeUnit.SECONDS.toNanos(1);

  /**
   * For this long after this node was paused or unreachable, news that a member has left counts as
   * possible message loss: the member may have sent its last messages and left during the outage.
   */
  private static final long CATCH_UP_NANOS = TimeUnit.SECONDS.toNanos(10);

  private DepartureGaps() {}

  /**
   * Reports possible message loss from a member that was declared dead, or that left around a time
   * when this node was paused or unreachable. Skips the channels on which {@link Receiver} tracks
   * the member's messages and so reports losses itself. Call this after {@link
   * Receiver#memberChanged}.
   */
  static void report(Node member, ChannelSession session) {
    var handlerQueues = withoutLink(member.name(), 0, session);
    if (member.state() == NodeState.DEAD) {
      tell(handlerQueues, member, "it has been declared dead, perhaps before it could send any");
    } else if (!handlerQueues.isEmpty()) {
      long now = session.host.uptime();
      session.host.scheduleAt(
          now + FIND_OUT_NANOS, () -> left(member, now, handlerQueues, session));
    }
  }

  /**
   * Decides about a leave, once this node has had time to find out whether it was absent. A member
   * that stops cleanly begins links after its leave, and those tell what was lost. If the name is
   * in use again, however, a link may be its successor's.
   */
  private static void left(
      Node member, long leftAt, List<HandlerQueue> withoutLinkThen, ChannelSession session) {
    if (session.outOfTouchAt() > leftAt - CATCH_UP_NANOS) {
      boolean replaced =
          session.host.node(member.name()).filter(it -> it.state() != NodeState.LEFT).isPresent();
      var handlerQueues = new ArrayList<>(withoutLinkThen);
      if (!replaced) {
        handlerQueues.retainAll(withoutLink(member.name(), 0, session));
      }
      tell(handlerQueues, member, "it has left while this node was paused or out of reach");
    }
  }

  /**
   * Reports possible message loss from a member that restarted while either it or this node was
   * paused or unreachable. Skips the channels on which {@link Receiver} reports the loss itself.
   *
   * @param successor the id of the member's new process
   */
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
