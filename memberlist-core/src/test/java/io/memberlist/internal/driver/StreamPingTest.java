package io.memberlist.internal.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.internal.codec.CodecSettings;
import io.memberlist.internal.codec.StreamCodec;
import io.memberlist.internal.wire.NodeAddress;
import io.memberlist.internal.wire.Ping;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The answering side of stream pings. */
@Tag("sockets")
class StreamPingTest {

  private static final Ping PING =
      new Ping(23, "mongo", new NodeAddress(new byte[] {127, 0, 0, 1}, 7946), "me");

  @RegisterExtension final Nodes nodes = new Nodes();

  private final StreamCodec codec =
      new StreamCodec(
          () -> new CodecSettings("", false, null, true, true, false, 1),
          nonce -> {},
          frameSize -> {});

  @Test
  void aNodeThatIsPingedByStreamAnswersOnlyForItself() throws Exception {
    var a = nodes.start("a");

    var answer = Peer.request(a.localNode().address(), codec.encodePing(pingOf("a")));
    var anybody = Peer.request(a.localNode().address(), codec.encodePing(pingOf("")));
    var other = Peer.request(a.localNode().address(), codec.encodePing(pingOf("b")));

    assertThat(ack(answer)).isEqualTo(23);
    assertThat(ack(anybody)).isEqualTo(23);
    assertThat(other).isEmpty();
  }

  private static Ping pingOf(String name) {
    return new Ping(23, name, PING.source(), "me");
  }

  private int ack(byte[] answer) throws IOException {
    return codec.readAnswer(new ByteArrayInputStream(answer)).readAck().seqNo();
  }
}
