package io.memberlist.internal.channel;

import io.memberlist.internal.channel.Frame.Activity;
import io.memberlist.internal.channel.Frame.Data;
import io.memberlist.internal.channel.Frame.Receipt;
import io.memberlist.internal.channel.Frame.Status;
import io.memberlist.internal.channel.Transmitter.Context;
import org.jspecify.annotations.Nullable;

/**
 * Builds the frames that carry messages to a peer over UDP or TCP, and processes the peer's
 * acknowledgements (receipts).
 */
final class Attempts {

  /**
   * A frame that has been sent and awaits its answer. The payload is omitted, so that messages
   * which the sender drops meanwhile can be garbage-collected.
   */
  record Attempt(
      Link link,
      SendWindow sendWindow,
      @Nullable Peer relay,
      Activity activity,
      long end,
      long sentAt) {}

  private final ChannelHost host;
  private final long session;
  private final Context context;

  Attempts(ChannelHost host, long session, Context context) {
    this.host = host;
    this.session = session;
    this.context = context;
  }

  Data data(Link link, long offset, int length, long now) {
    return new Data(
        context.activity(link, now),
        session,
        link.peerSession,
        link.id,
        link.confirmed,
        link.first,
        link.end,
        offset,
        host.localName(),
        link.channel,
        link.slice(offset, length));
  }

  /**
   * Returns whether the member that was asked to forward the frame (the relay) answered with an
   * ordinary ping ack. Such an ack means that the relay has restarted without channel support, and
   * this method updates the relay's {@code Peer} accordingly.
   */
  boolean isPlainAckOfRelay(Attempt attempt, Receipt receipt, long now) {
    // Compare by identity. The NO_CHANNELS instance itself means that the pinged node does not
    // support channels. An equal copy, decoded from a forwarding member's answer, means that the
    // final receiver does not.
    @SuppressWarnings("ReferenceEquality")
    boolean plainAck = receipt == Receipt.NO_CHANNELS;
    if (plainAck && attempt.relay != null && attempt.relay.identify(receipt, attempt.sentAt, now)) {
      context.identified(attempt.relay);
    }
    return plainAck && attempt.relay != null;
  }

  void take(Attempt attempt, Receipt receipt, long now) {
    var link = attempt.link;
    if (link.peer.identify(receipt, attempt.sentAt, now)) {
      context.identified(link.peer);
    }
    if (link.id == 0 || receipt.link() != link.id || receipt.session() != link.peerSession) {
      return;
    }
    if (receipt.next() > link.confirmed) {
      link.sendWindow.bytesConfirmed();
    }
    if (receipt.status() == Status.NOT_OPEN) {
      link.refused = Math.max(link.refused, Math.min(receipt.next(), link.end));
    } else if (link.refused <= link.confirmed) {
      link.confirm(receipt.next());
    }
    link.sendWindow.receiverExpectsMore = attempt.activity == Activity.ACTIVE;
    boolean busy = receipt.status() == Status.BUSY;
    link.sendWindow.answered(busy, attempt.sentAt, now);
    if (!busy && attempt.end == link.end && receipt.next() == link.end) {
      link.announced =
          attempt.activity.compareTo(link.announced) > 0 ? attempt.activity : link.announced;
    }
  }
}
