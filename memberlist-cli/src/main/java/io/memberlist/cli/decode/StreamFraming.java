package io.memberlist.cli.decode;

import io.memberlist.internal.codec.Buf;
import io.memberlist.internal.codec.StreamFrame;
import io.memberlist.internal.wire.MalformedMessageException;
import io.memberlist.internal.wire.MessageType;
import io.memberlist.internal.wire.MsgpackReader;
import java.io.IOException;

/**
 * Finds message boundaries on a reused TCP connection from the outer layer alone, without a key.
 */
final class StreamFraming {

  private static final int LABEL_HEADER = 2;

  private StreamFraming() {}

  static boolean hasLabel(byte[] bytes) {
    return bytes.length >= LABEL_HEADER && Buf.of(bytes).u8(0) == MessageType.LABEL;
  }

  /**
   * Returns whether the bytes after any label header are exactly one message: a ping, an ack, or an
   * encrypted or compressed message.
   */
  static boolean isWhole(byte[] bytes) {
    int start = hasLabel(bytes) ? LABEL_HEADER + Buf.of(bytes).u8(1) : 0;
    if (start >= bytes.length) {
      return false;
    }
    var message = Buf.of(bytes).skip(start);
    return switch (message.u8(0)) {
      case MessageType.ENCRYPT ->
          message.length() >= StreamFrame.HEADER_LENGTH
              && message.u32(1) == message.length() - StreamFrame.HEADER_LENGTH;
      case MessageType.PING, MessageType.ACK, MessageType.COMPRESS -> isOneRecord(message.skip(1));
      default -> false;
    };
  }

  private static boolean isOneRecord(Buf body) {
    var reader = new MsgpackReader();
    try {
      reader.reset(body.array(), body.offset(), body.length()).skip();
      return reader.position() == body.length();
    } catch (MalformedMessageException | IOException _) {
      return false;
    }
  }
}
