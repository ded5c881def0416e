package io.memberlist.internal.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Config;
import io.memberlist.internal.wire.MalformedMessageException;
import io.memberlist.internal.wire.Message;
import io.memberlist.internal.wire.MessageType;
import io.memberlist.internal.wire.User;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The encryption version of a packet is not authenticated, so it can change unnoticed. */
class ChangedVersionTest implements PacketDecoder.Sink {

  private final List<byte[]> delivered = new ArrayList<>();
  private final List<String> errors = new ArrayList<>();

  @ParameterizedTest(name = "checksum {0}, compression {1}")
  @CsvSource({"false,false", "false,true", "true,false"})
  void aUserMessageArrivesWholeOrNotAtAll(boolean crc, boolean compress) {
    var config = Config.lan().name("a").secretKey(new byte[16]);
    var settings = CodecSettings.of(config.enableCompression(compress).build());
    var encoder = new PacketEncoder(() -> settings, NonceSource.secure());
    var decoder = new PacketDecoder(() -> settings);
    for (int length = 1; length <= 64; length++) {
      for (int filler : new int[] {0, 1, 2, 7, 16, 'Z'}) {
        var message = new byte[1 + length];
        Arrays.fill(message, (byte) filler);
        message[0] = MessageType.USER;
        var payload = Arrays.copyOfRange(message, 1, message.length);
        int size = encoder.encode(List.of(message), crc);
        var packet = encoder.buffer();

        delivered.clear();
        decoder.decode(packet, 0, size, this);
        assertThat(delivered).containsExactly(payload);

        packet[0] = 0;
        decoder.decode(packet, 0, size, this);
        assertThat(delivered).as("%s bytes of %s", length, filler).containsOnly(payload);
      }
    }
    assertThat(errors).noneMatch(error -> error.contains(" " + (int) 'Z' + " "));
  }

  @Override
  public void message(Message message) {
    delivered.add(((User) message).payload());
  }

  @Override
  public void refused(MalformedMessageException reason) {
    errors.add(reason.getMessage());
  }

  @Override
  public void truncated(int missingParts) {}
}
