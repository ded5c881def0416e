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
import java.time.ZoneOffset;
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
 * Relayed WebSocket messages as the release writes them. Members exchange them during an upgrade,
 * so a new format adds a sample and changes none.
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

  @Test
  void aMessageForUsersWithAHeaderOfTheApplication() throws IOException {
    assertReleased(
        Map.of("tenant", 7),
        Recipient.USERS,
        "a473686f70b42f757365722f616e6e2f71756575652f6d61696ca082c40ec2c3c081a674656e616e"
            + "7402a13790a374616791a1616869");
  }

  @Test
  void aMessageForOneSession() throws IOException {
    assertReleased(
        Map.of(),
        Recipient.session("s"),
        "a0a473686f70b42f757365722f616e6e2f71756575652f6d61696ca082c405c2c3a1738090a37461"
            + "6791a1616869");
  }

  @Test
  void aMessageForTheBrokerAlone() throws IOException {
    assertReleased(
        Map.of(),
        Recipient.BROKER,
        "a0a473686f70b42f757365722f616e6e2f71756575652f6d61696ca082c404c3c2c08090a3746167"
            + "91a1616869");
  }

  @Test
  void theTagsOfValuesKeepTheirMeaning() throws IOException {
    var hex =
        "ffdc001500a16101a47472756502a13103a13104a3302e3105a3302e3106a13107a13108a16309a2"
            + "31300aa231300bd92430303030303030302d303030302d303030312d303030302d30303030303030"
            + "30303030320ca42f773d3d0db4313937302d30312d30315430303a30303a30305a0ea4505430530f"
            + "aa313937302d30312d303110a531323a303011b0313937302d30312d30315431323a303012b13139"
            + "37302d30312d30315431323a30305a13b1313937302d30312d30315431323a30305afd8102a131fe"
            + "9100a162";
    var noon = LocalDate.EPOCH.atTime(12, 0);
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
            new byte[] {-1},
            Instant.EPOCH,
            Duration.ZERO,
            LocalDate.EPOCH,
            noon.toLocalTime(),
            noon,
            noon.atOffset(ZoneOffset.UTC),
            noon.atZone(ZoneOffset.UTC),
            Map.of(1, Set.of("b")));

    try (var out = MessagePack.newDefaultBufferPacker();
        var in = MessagePack.newDefaultUnpacker(HEX.parseHex(hex))) {
      PlainValues.write(values, out);
      assertThat(HEX.formatHex(out.toByteArray())).isEqualTo(hex);
      assertThat(((List<?>) PlainValues.read(in)).toArray()).isEqualTo(values.toArray());
    }
  }

  private static void assertReleased(Map<String, Object> own, Recipient recipient, String hex)
      throws IOException {
    assertThat(HEX.formatHex(encode(own, recipient))).isEqualTo(hex);

    var read = Objects.requireNonNull(BrokerMessage.decode("shop", HEX.parseHex(hex)));
    assertThat(read.recipient()).isEqualTo(recipient);
    assertThat(read.message().getHeaders()).containsAllEntriesOf(own);
    assertThat(read.message().getPayload()).asString(UTF_8).isEqualTo("hi");
  }

  private static byte[] encode(Map<String, Object> own, Recipient recipient) {
    var headers = SimpMessageHeaderAccessor.create(SimpMessageType.MESSAGE);
    headers.setDestination("/user/ann/queue/mail");
    headers.addNativeHeader("tag", "a");
    var payload = "hi".getBytes(UTF_8);
    var message = MessageBuilder.createMessage(payload, headers.getMessageHeaders());
    return BrokerMessage.encode("shop", message, payload, own, recipient);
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
