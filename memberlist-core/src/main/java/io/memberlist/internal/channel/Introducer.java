package io.memberlist.internal.channel;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.memberlist.NodeState;
import io.memberlist.internal.channel.Recipients.Named;
import java.util.List;

/**
 * Asks other members to tell a receiver that a link has messages for it, if the link may never have
 * got through to it. The receiver then notices if this node ends first. It runs under the sender's
 * lock.
 */
final class Introducer {

  private static final long CHECK_NANOS = MILLISECONDS.toNanos(100);

  /** A receiver that knew a link, and is then silent for this long, may have been replaced. */
  private static final long DOUBT_NANOS = MILLISECONDS.toNanos(1000);

  /** The member that was asked may end too, so others are asked, at growing intervals. */
  private static final long FIRST_PAUSE_NANOS = MILLISECONDS.toNanos(500);

  private static final long LONGEST_PAUSE_NANOS = MILLISECONDS.toNanos(8000);

  private final ChannelSession session;
  private final Transmitter.Context context;

  Introducer(ChannelSession session, Transmitter.Context context) {
    this.session = session;
    this.context = context;
  }

  /** Introduces a link if that is due, and returns when to call again. */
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
