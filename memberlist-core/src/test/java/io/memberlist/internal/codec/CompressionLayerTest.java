package io.memberlist.internal.codec;

import static io.memberlist.internal.codec.Hex.hex;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.memberlist.internal.wire.CodecRefusal;
import io.memberlist.internal.wire.CompressBody;
import io.memberlist.internal.wire.MalformedMessageException;
import io.memberlist.internal.wire.MessageReader;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

class CompressionLayerTest {

  private final CompressionLayer layer = new CompressionLayer();

  @Test
  void decompressionRestoresTheMessage() {
    byte[] wrapped = encode("testing".getBytes(StandardCharsets.US_ASCII));

    assertThat(decode(wrapped)).asString(StandardCharsets.US_ASCII).isEqualTo("testing");
  }

  @Test
  void bytesMatchTheExamplesOfTheSpecification() {
    byte[] message = new byte[51];
    Arrays.fill(message, (byte) 'a');
    message[0] = 8;

    assertThat(hex(encode(message)))
        .isEqualTo("0982a4416c676f00a3427566af0011841948b0a0c18308132a341810");
    assertThat(hex(encode(new byte[] {'a'}))).isEqualTo("0982a4416c676f00a3427566a400c30404");
  }

  @Test
  void moreThanTheLimitIsRefused() {
    byte[] wrapped = encode(new byte[41_943_041]);

    assertThatThrownBy(() -> decode(wrapped))
        .isInstanceOfSatisfying(
            MalformedMessageException.class,
            e -> assertThat(e.refusal()).isEqualTo(CodecRefusal.DECOMPRESSED_TOO_LARGE))
        .hasMessageContaining("larger than limit");
  }

  @Test
  void theLimitIsAccepted() {
    assertThat(decode(encode(new byte[20_971_521]))).hasSize(20_971_521);
    byte[] largest = encode(new byte[41_943_040]);
    assertThat(largest.length).isBetween(31_480, 31_480 + 20);
    assertThat(decode(largest)).hasSize(41_943_040);
  }

  @Test
  void onlyWhatBecomesShorterIsWrapped() {
    for (int length = 1; length < 200; length++) {
      byte[] message = new byte[length];
      byte[] target = new byte[CompressionLayer.HEADER_RESERVE + length];
      byte[] always = encode(message);

      Buf shrunk = layer.encode(Buf.of(message), target, 0, length - 1);

      if (always.length < length) {
        assertThat(shrunk.toArray()).isEqualTo(always);
      } else {
        assertThat(shrunk).isNull();
      }
    }
  }

  @Test
  void otherAlgorithmsAndMissingDataAreRefused() {
    assertThatThrownBy(() -> layer.decode(new CompressBody(7, hex("00c30404"))))
        .isInstanceOf(MalformedMessageException.class)
        .hasMessageContaining("algorithm 7");
    assertThatThrownBy(() -> layer.decode(new CompressBody(0, null)))
        .isInstanceOf(MalformedMessageException.class);
    assertThatThrownBy(() -> layer.decode(new CompressBody(0, new byte[0])))
        .isInstanceOf(MalformedMessageException.class);
  }

  private byte[] encode(byte[] message) {
    byte[] target = new byte[100 + 2 * message.length];
    return layer.encode(Buf.of(message), target, 0, target.length).toArray();
  }

  private byte[] decode(byte[] wrapped) {
    return new CompressionLayer()
        .decode(
            new CompressBody(
                new MessageReader().read(CompressBody.SCHEMA, wrapped, 1, wrapped.length - 1)))
        .toArray();
  }
}
