package io.memberlist.spring.internal.websocket;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.Month;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.msgpack.core.MessagePack;
import org.springframework.messaging.simp.SimpMessageHeaderAccessor;
import org.springframework.messaging.simp.SimpMessageType;
import org.springframework.messaging.support.MessageBuilder;
import org.springframework.util.MimeTypeUtils;

/**
 * Relayed WebSocket messages as release 09d45f0a wrote them. Old and new members exchange them
 * during an upgrade, so a new format adds a sample and changes none.
 */
class ReleasedBytesTest {

  private static final HexFormat HEX = HexFormat.of();

  @Test
  void aMessageForATopic() throws IOException {
    var hex =
        "a473686f70ad2f746f7069632f707269636573aa746578742f706c61696e81a374616792a161a162"
            + "6772c3b6c39f65";
    var payload = "größe".getBytes(UTF_8);
    var headers = SimpMessageHeaderAccessor.create(SimpMessageType.MESSAGE);
    headers.setDestination("/topic/prices");
    headers.setContentType(MimeTypeUtils.TEXT_PLAIN);
    headers.addNativeHeader("tag", "a");
    headers.addNativeHeader("tag", "b");
    var message = MessageBuilder.createMessage(payload, headers.getMessageHeaders());

    assertThat(
            HEX.formatHex(BrokerMessage.encode("shop", message, payload, Map.of(), Recipient.ALL)))
        .isEqualTo(hex);

    var read = Objects.requireNonNull(BrokerMessage.decode("shop", HEX.parseHex(hex))).message();
    var readHeaders = SimpMessageHeaderAccessor.wrap(read);
    assertThat(read.getPayload()).isEqualTo(payload);
    assertThat(readHeaders.getDestination()).isEqualTo("/topic/prices");
    assertThat(readHeaders.getContentType()).isEqualTo(MimeTypeUtils.TEXT_PLAIN);
    assertThat(readHeaders.getNativeHeader("tag")).containsExactly("a", "b");
  }

  private static byte[] encode(Map<String, Object> own, Recipient recipient) {
    var headers = SimpMessageHeaderAccessor.create(SimpMessageType.MESSAGE);
    headers.setDestination("/user/ann/queue/mail");
    headers.addNativeHeader("tag", "a");
    var payload = "hi".getBytes(UTF_8);
    var message = MessageBuilder.createMessage(payload, headers.getMessageHeaders());
    return BrokerMessage.encode("shop", message, payload, own, recipient);
  }

  /** Reads a message as 09d45f0a does, and returns all that it would pass on. */
  private static List<String> asReleased(byte[] bytes) throws IOException {
    try (var in = MessagePack.newDefaultUnpacker(bytes)) {
      if (!"shop".equalsIgnoreCase(in.unpackString())) {
        return List.of();
      }
      var read = new ArrayList<>(List.of(in.unpackString(), in.unpackString()));
      for (int names = in.unpackMapHeader(); names > 0; names--) {
        var name = in.unpackString();
        for (int values = in.unpackArrayHeader(); values > 0; values--) {
          read.add(name + ":" + in.unpackString());
        }
      }
      read.add(new String(in.readPayload(bytes.length - (int) in.getTotalReadBytes()), UTF_8));
      return read;
    }
  }

  @Test
  void theReleaseGetsNeitherTheApplicationsHeadersNorAMessageForOneSession() throws IOException {
    assertThat(asReleased(encode(Map.of("tenant", 7, "long", "é".repeat(9000)), Recipient.USERS)))
        .containsExactly("/user/ann/queue/mail", "", "tag:a", "hi");
    assertThat(asReleased(encode(Map.of(), Recipient.session("s")))).isEmpty();
    assertThat(asReleased(encode(Map.of(), Recipient.BROKER))).isEmpty();
  }

  @Test
  void plainHeadersKeepTheirTypes() throws IOException {
    var values =
        List.of(
            "a",
            true,
            1,
            1L,
            0.1,
            0.1f,
            (short) 1,
            (byte) 1,
            'c',
            BigDecimal.TEN,
            BigInteger.TEN,
            new UUID(1, 2),
            Instant.EPOCH,
            Duration.ZERO,
            LocalDate.EPOCH,
            Map.of(1, Set.of("b")));
    assertThat(PlainValues.isPlain(values)).isTrue();
    assertThat(List.of(Month.MAY, "\uD800", List.of(new Object()))).noneMatch(PlainValues::isPlain);

    var bytes = encode(Map.of("all", values, "raw", new byte[] {-1}), Recipient.session("s"));
    var read = Objects.requireNonNull(BrokerMessage.decode("shop", bytes));

    assertThat(read.recipient()).isEqualTo(Recipient.session("s"));
    assertThat(read.message().getHeaders())
        .containsEntry("all", values)
        .containsEntry("raw", new byte[] {-1});
  }
}
