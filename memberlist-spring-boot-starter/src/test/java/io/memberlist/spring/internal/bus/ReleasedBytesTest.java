package io.memberlist.spring.internal.bus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.argThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.memberlist.spring.cluster.ClusterEventCodec;
import java.io.IOException;
import java.util.HexFormat;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.springframework.cloud.bus.event.AckRemoteApplicationEvent;
import org.springframework.cloud.bus.event.RefreshRemoteApplicationEvent;
import org.springframework.cloud.bus.event.UnknownRemoteApplicationEvent;
import org.springframework.messaging.converter.MessageConverter;

/**
 * Messages of Spring Cloud Bus as the release writes them. Members exchange them during an upgrade,
 * so a new format adds a sample and changes none.
 */
class ReleasedBytesTest {

  private static final HexFormat HEX = HexFormat.of();

  private final ClusterEventCodec json = mock(ClusterEventCodec.class);
  private final MessageConverter converter = mock(MessageConverter.class);
  private final BusCodec codec = new BusCodec(json, converter);
  private final RefreshRemoteApplicationEvent event =
      new RefreshRemoteApplicationEvent(this, "shop", () -> "**");

  /** The JSON is that of Spring Cloud Bus, so only what surrounds it is fixed here. */
  @Test
  void anEvent() throws IOException {
    var hex =
        "c27b2274797065223a225265667265736852656d6f74654170706c69636174696f6e4576656e7422" + "7d";
    var body = "{\"type\":\"RefreshRemoteApplicationEvent\"}".getBytes(UTF_8);
    when(json.write(event)).thenReturn(body);
    when(converter.fromMessage(argThat(read -> Objects.deepEquals(read.getPayload(), body)), any()))
        .thenReturn(event);

    assertThat(HEX.formatHex(codec.encode(event))).isEqualTo(hex);
    assertThat(codec.decode(HEX.parseHex(hex))).isSameAs(event);
  }

  @Test
  void anAcknowledgement() throws IOException {
    var hex =
        "c3a473686f70a22a2aa873746f636b3a2a2aa137d9416f72672e737072696e676672616d65776f72"
            + "6b2e636c6f75642e6275732e6576656e742e556e6b6e6f776e52656d6f74654170706c6963617469"
            + "6f6e4576656e74";
    var ack =
        new AckRemoteApplicationEvent(
            this, "shop", () -> "**", "stock:**", "7", UnknownRemoteApplicationEvent.class);

    assertThat(HEX.formatHex(codec.encode(ack))).isEqualTo(hex);

    var read = (AckRemoteApplicationEvent) codec.decode(HEX.parseHex(hex));
    assertThat(read.getOriginService()).isEqualTo("shop");
    assertThat(read.getDestinationService()).isEqualTo("**");
    assertThat(read.getAckDestinationService()).isEqualTo("stock:**");
    assertThat(read.getAckId()).isEqualTo("7");
  }
}
