package io.memberlist.internal.channel;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.memberlist.NodeState;
import io.memberlist.internal.channel.Recipients.Named;
import java.util.List;

/**
 * Asks other members to tell a receiver that a link has messages for it, if the link has never got
 * through. The receiver then notices if this node ends first. It runs under the sender's lock.
 */
final class Introducer {

  private static final long CHECK_NANOS = MILLISECONDS.toNanos(100);

  /** The member that was asked may fail too, so a few are asked, this long apart. */
  private static final long REPEAT_NANOS = MILLISECONDS.toNanos(500);

  private static final int MAX_INTRODUCTIONS = 3;

  private final ChannelSession session;
  private final Transmitter.Context context;

  Introducer(ChannelSession session, Transmitter.Context context) {
    this.session = session;
    this.context = context;
  }

  /** Introduces a link if that is due, and returns when to call again. */
  long serve(Link link, long now) {
    var peer = link.peer;
    if (link.oldest() == null
        || link.flight.answeredAt > peer.aliveAt
        || peer.node == null
        || peer.node.state() == NodeState.LEFT
        || Witness.owns(link.channel)) {
      return Long.MAX_VALUE;
    }
    if (link.introducedAt < peer.aliveAt) {
      link.introductions = 0;
    }
    if (link.introductions == MAX_INTRODUCTIONS) {
      return Long.MAX_VALUE;
    }
    if (link.introductions > 0 && now < link.introducedAt + REPEAT_NANOS) {
      return link.introducedAt + REPEAT_NANOS;
    }
    var witness = !peer.listed || peer.route.isMute(now) ? context.pickRelay(peer, now) : null;
    if (witness == null) {
      return now + CHECK_NANOS;
    }
    link.introductions++;
    link.introducedAt = now;
    var sender = session.host.localName();
    var report = new LinkReport(session.id(), sender, link.channel, link.lastMessageAt, peer.name);
    var to = new Named(List.of(witness.name));
    context.afterUnlock(() -> session.sender().send(Witness.INTRODUCTIONS, to, report.encode(now)));
    return now + REPEAT_NANOS;
  }
}
