package io.memberlist.research.experiment.watch;

import io.memberlist.Config;
import io.memberlist.internal.codec.CodecSettings;
import io.memberlist.internal.codec.PacketDecoder;
import io.memberlist.internal.wire.MalformedMessageException;
import io.memberlist.internal.wire.Message;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/** Decodes packets that have no label, encryption or compression. */
final class PacketReader {

  private static final int ACK = 2;
  private static final int COMPOUND = 7;
  private static final int NACK = 11;
  private static final int CRC = 12;
  private static final int CRC_LENGTH = 5;

  private final PacketDecoder decoder;

  PacketReader() {
    var settings = CodecSettings.of(Config.lan().name("reader").build());
    decoder = new PacketDecoder(() -> settings);
  }

  private static int start(byte[] buffer) {
    return buffer[0] == CRC ? CRC_LENGTH : 0;
  }

  /** Returns false if the packet is a single ping, indirect ping, ack or nack. */
  static boolean mayContainGossip(byte[] buffer) {
    int type = buffer[start(buffer)];
    return type > ACK && type != NACK;
  }

  /** Passes the type of each message in a packet to {@code each}, without decoding the messages. */
  static void types(byte[] buffer, IntConsumer each) {
    int at = start(buffer);
    if (buffer[at] != COMPOUND) {
      each.accept(buffer[at]);
      return;
    }
    int number = buffer[at + 1] & 0xff;
    int part = at + 2 + 2 * number;
    for (int i = 0; i < number; i++) {
      each.accept(buffer[part]);
      int place = at + 2 + 2 * i;
      part += (buffer[place] & 0xff) << 8 | buffer[place + 1] & 0xff;
    }
  }

  /** Decodes a packet and passes its messages to the consumer, in order. */
  void read(byte[] buffer, int length, Consumer<Message> consumer) {
    decoder.decode(
        buffer,
        0,
        length,
        new PacketDecoder.Sink() {
          @Override
          public void message(Message message) {
            consumer.accept(message);
          }

          @Override
          public void refused(MalformedMessageException reason) {
            throw new IllegalStateException("a node sent something malformed", reason);
          }

          @Override
          public void truncated(int missingParts) {
            throw new IllegalStateException("a node sent a compound that is cut short");
          }
        });
  }
}
