package io.memberlist.spring.internal.websocket;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.HexFormat;
import java.util.Objects;
import org.junit.jupiter.api.Test;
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

    assertThat(HEX.formatHex(BrokerMessage.encode("shop", message, payload))).isEqualTo(hex);

    var read = Objects.requireNonNull(BrokerMessage.decode("shop", HEX.parseHex(hex)));
    var readHeaders = SimpMessageHeaderAccessor.wrap(read);
    assertThat(read.getPayload()).isEqualTo(payload);
    assertThat(readHeaders.getDestination()).isEqualTo("/topic/prices");
    assertThat(readHeaders.getContentType()).isEqualTo(MimeTypeUtils.TEXT_PLAIN);
    assertThat(readHeaders.getNativeHeader("tag")).containsExactly("a", "b");
  }
}
