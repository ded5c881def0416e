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
   * How long to wait for an ack from a receiver that has answered before. After that, it may have
   * restarted and not know that this node has messages for it, so a third member may be asked to
   * tell it.
   */
  private static final long DOUBT_NANOS = MILLISECONDS.toNanos(1000);

  /**
   * While a receiver is unreachable, this node repeatedly asks a random member to tell it that
   * messages are waiting, since a single such member might stop before doing so. This is the first
   * pause between those requests; it doubles each time.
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
