package io.memberlist.internal.channel;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.memberlist.NodeState;
import io.memberlist.internal.channel.Recipients.Named;
import java.util.List;

/**
 * Sends introductions: if this node's messages may never have reached a receiver, a third member is
 * asked to tell the receiver that messages are waiting for it. The receiver can then report their
 * loss if this node stops before delivering them. This class runs under the sender's lock.
 */
final class Introducer {

  private static final long CHECK_NANOS = MILLISECONDS.toNanos(100);

  /**
   * How long a receiver that has answered before may leave messages unacknowledged until it counts
   * as possibly restarted. A restarted receiver does not know that messages are waiting for it, so
   * this node may then ask a third member to tell it.
   */
  private static final long DOUBT_NANOS = MILLISECONDS.toNanos(1000);

  /**
   * The first pause before this node again asks a random member to tell an unreachable receiver
   * that messages are waiting. The pause doubles each time. Asking once is not enough, because the
   * chosen member might stop before it has told the receiver.
   */
  private static final long FIRST_PAUSE_NANOS = MILLISECONDS.toNanos(500);

  private static final long LONGEST_PAUSE_NANOS = MILLISECONDS.toNanos(8000);

  private final ChannelSession session;
  private final Transmitter.Context context;

  Introducer(ChannelSession session, Transmitter.Context context) {
    this.session = session;
    this.context = context;
  }

  /**
   * If the peer seems unreachable, asks a third member to tell it that this node has messages
   * waiting for it, so that the peer can detect their loss. Returns when to call again.
   */
  long serve(Link link, long now) {
    var peer = link.peer;
    var oldest = link.oldest();
    if (oldest == null
        || peer.node == null
        || peer.node.state() == NodeState.LEFT
        || LossReporter.owns(link.channel)) {
      return Long.MAX_VALUE;
    }
    long answeredAt = link.sendWindow.answeredAt;
    long doubtedAt = Math.max(answeredAt, oldest.sentAt) + DOUBT_NANOS;
    if (answeredAt > peer.aliveAt && now < doubtedAt) {
      return doubtedAt;
    }
    if (link.introducedAt < Math.max(peer.aliveAt, answeredAt)) {
      link.introductionPause = 0;
    }
    if (now < link.introducedAt + link.introductionPause) {
      return link.introducedAt + link.introductionPause;
    }
    var lossReporter = !peer.listed || peer.route.isMute(now) ? context.pickRelay(peer, now) : null;
    if (lossReporter == null) {
      return now + CHECK_NANOS;
    }
    link.introductionPause =
        Math.min(Math.max(FIRST_PAUSE_NANOS, 2 * link.introductionPause), LONGEST_PAUSE_NANOS);
    link.introducedAt = now;
    var sender = session.host.localName();
    var report = new LinkReport(session.id(), sender, link.channel, link.lastMessageAt, peer.name);
    var to = new Named(List.of(lossReporter.name));
    context.afterUnlock(
        () -> session.sender().send(LossReporter.INTRODUCTIONS, to, report.encode(now)));
    return now + link.introductionPause;
  }
}
