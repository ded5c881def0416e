package io.memberlist.internal.node;

import io.memberlist.KeyHandover;
import io.memberlist.internal.codec.InboundFrame;
import io.memberlist.internal.wire.Ack;
import io.memberlist.internal.wire.Ping;
import org.jspecify.annotations.Nullable;

/**
 * Both ends of the request for the current key. The request is a stream ping, which any other node
 * answers with a plain ack in its primary key.
 */
final class KeyRequests {

  /** No probe looks like this, because a probe names its target. */
  static final Ping REQUEST = new Ping(Integer.MAX_VALUE, "", null, "");

  private final LocalNode localNode;

  KeyRequests(LocalNode localNode) {
    this.localNode = localNode;
  }

  /** Returns whether this node asks for the key when it cannot decrypt an answer. */
  boolean isEnabled() {
    return handover() != null;
  }

  /** Returns the encoded ack with the key, or null if the ping gets an ordinary answer. */
  byte @Nullable [] answer(Ping ping, InboundFrame frame) {
    var askersKey = frame.key();
    if (ping.seqNo() != REQUEST.seqNo() || !ping.node().isEmpty() || askersKey == null) {
      return null;
    }
    var handover = handover();
    var key = handover == null ? null : handover.offer();
    return key == null ? null : localNode.codec.encodeAck(new Ack(ping.seqNo(), key), askersKey);
  }

  /** Takes the key from an ack, and returns whether this node has that key now. */
  boolean accept(Ack ack, InboundFrame frame) {
    var handover = handover();
    var key = ack.payload();
    return handover != null
        && frame.key() != null
        && key != null
        && key.length > 0
        && handover.accept(key);
  }

  private @Nullable KeyHandover handover() {
    var config = localNode.config();
    var keyring = config.keyring();
    return keyring != null && config.gossipVerifyIncoming() && config.gossipVerifyOutgoing()
        ? keyring.handover().orElse(null)
        : null;
  }
}
