package io.memberlist.research.benchmark;

import io.memberlist.Keyring;
import io.memberlist.internal.codec.CodecSettings;
import io.memberlist.internal.codec.PacketDecoder;
import io.memberlist.internal.codec.PacketEncoder;
import io.memberlist.internal.wire.MalformedMessageException;
import io.memberlist.internal.wire.Message;
import io.memberlist.internal.wire.MessageWriter;
import io.memberlist.internal.wire.User;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Packets of this library, with one message in each. */
final class PacketCodec {

  private final PacketEncoder encoder;
  private final PacketDecoder decoder;
  private final Last last = new Last();
  private long nonces;

  /**
   * A codec with at most one of the dear layers.
   *
   * @param keyring null for no encryption
   */
  PacketCodec(@Nullable Keyring keyring, boolean compress) {
    var settings = new CodecSettings("", false, keyring, true, true, compress, 1);
    encoder = new PacketEncoder(() -> settings, nonce -> ByteBuffer.wrap(nonce).putLong(++nonces));
    decoder = new PacketDecoder(() -> settings);
  }

  /** Bytes of an application as a message. */
  static List<byte[]> message(byte[] content) {
    return List.of(new MessageWriter().encode(new User(content)));
  }

  /** Number of bytes that the packet has. */
  int encode(List<byte[]> messages) {
    return encoder.encode(messages, false);
  }

  /** A packet to keep. */
  byte[] packet(List<byte[]> messages) {
    int length = encode(messages);
    return Arrays.copyOf(encoder.buffer(), length);
  }

  /** The last message of a packet. */
  Message decode(byte[] packet, int length) {
    decoder.decode(packet, 0, length, last);
    return last.message();
  }

  /** Encodes and decodes. */
  Message pass(byte[] message) {
    int length = encode(List.of(message)); // may replace the buffer
    return decode(encoder.buffer(), length);
  }

  private static final class Last implements PacketDecoder.Sink {

    private @Nullable Message message;

    Message message() {
      if (message == null) {
        throw new IllegalStateException("the packet was empty");
      }
      return message;
    }

    @Override
    public void message(Message next) {
      message = next;
    }

    @Override
    public void refused(MalformedMessageException reason) {
      throw reason;
    }

    @Override
    public void truncated(int missingParts) {
      throw new IllegalStateException(missingParts + " parts are missing");
    }
  }
}
