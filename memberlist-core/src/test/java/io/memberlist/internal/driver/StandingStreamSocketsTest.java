package io.memberlist.internal.driver;

import static io.memberlist.internal.driver.StandingStreams.CAPACITY;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Memberlist;
import io.memberlist.internal.codec.CodecSettings;
import io.memberlist.internal.codec.StreamCodec;
import io.memberlist.internal.wire.Ping;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Streams that stay open, so that a peer notices when the process ends. */
@Tag("sockets")
class StandingStreamSocketsTest {

  @RegisterExtension final Nodes nodes = new Nodes();

  private final Memberlist node = nodes.start("a", c -> c.withImprovements());

  private final List<byte[]> payloads = new ArrayList<>();

  /** A stream on which a ping was answered. */
  private Socket pinged(int number) throws IOException {
    var codec = new StreamCodec(() -> CodecSettings.of(node.config()), nonce -> {}, size -> {});
    var socket = new Socket("127.0.0.1", node.config().bindPort());
    socket.setSoTimeout((int) Nodes.PATIENCE.toMillis());
    socket.getOutputStream().write(codec.encodePing(new Ping(number, "a", null, "")));
    var ack = codec.readAnswer(socket.getInputStream()).readAck();
    assertThat(ack.seqNo()).isEqualTo(number);
    payloads.add(ack.payload());
    return socket;
  }

  private static boolean stands(Socket socket) throws IOException {
    socket.setSoTimeout(1);
    try {
      return socket.getInputStream().read() >= 0;
    } catch (SocketTimeoutException e) {
      return true;
    }
  }

  @Test
  void aStreamStaysOpenIfThePeerAsksForItAndEndsWithTheNode() throws IOException {
    try (var usual = pinged(1);
        var standing = pinged(Ping.KEEP_OPEN_SEQ_NO)) {
      assertThat(usual.getInputStream().read()).isEqualTo(-1);
      assertThat(stands(standing)).isTrue();
      assertThat(payloads).containsExactly(null, new byte[] {1});

      node.shutdown();

      Nodes.eventually(() -> !stands(standing));
    }
  }

  @Test
  void onlyAFewStay() throws IOException {
    var standing = new ArrayList<Socket>();
    for (int i = 0; i <= CAPACITY; i++) {
      standing.add(pinged(Ping.KEEP_OPEN_SEQ_NO));
    }
    Nodes.eventually(() -> standing.removeIf(StandingStreamSocketsTest::ended));
    assertThat(standing).hasSize(CAPACITY);
    assertThat(payloads).as("the last peer is promised nothing").endsWith(new byte[] {0});

    for (var socket : standing) {
      assertThat(stands(socket)).isTrue();
      socket.close();
    }
  }

  private static boolean ended(Socket socket) {
    try {
      return !stands(socket);
    } catch (IOException e) {
      return true;
    }
  }
}
