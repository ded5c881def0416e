package io.memberlist.internal.node;

import io.memberlist.internal.wire.Ack;
import io.memberlist.internal.wire.Ping;

/**
 * What the ack says to a stream ping that asks for a standing connection. Only a peer that has
 * promised to keep the stream open says anything by closing it.
 */
enum KeepOpenReply {
  /** The ack has no payload: the peer does not know the request, or has the rule switched off. */
  UNSUPPORTED,
  /** The payload is {@code 00}: the peer holds too many streams at the moment. */
  FULL,
  /** The payload is {@code 01}: the peer keeps the stream open while it runs. */
  PROMISED;

  static KeepOpenReply of(Ack ack) {
    var payload = ack.payload();
    if (payload == null || payload.length != 1) {
      return UNSUPPORTED;
    }
    return payload[0] == 1 ? PROMISED : FULL;
  }

  static Ack ack(boolean promised) {
    return new Ack(Ping.KEEP_OPEN_SEQ_NO, new byte[] {(byte) (promised ? 1 : 0)});
  }
}
