package io.memberlist.internal.driver;

import static io.memberlist.internal.driver.Nodes.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.memberlist.Memberlist;
import io.memberlist.internal.channel.Frame;
import io.memberlist.internal.codec.CodecSettings;
import io.memberlist.internal.codec.StreamCodec;
import io.memberlist.internal.wire.KeepAlive;
import io.memberlist.internal.wire.MalformedMessageException;
import io.memberlist.internal.wire.Ping;
import java.io.IOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.slf4j.LoggerFactory;

/**
 * A node accepts connections that ask for keep-alive. An idle connection may expire while a test is
 * held up, so the tests that need one try again.
 */
@Tag("sockets")
class KeepAliveReceiverTest {

  @RegisterExtension final Nodes nodes = new Nodes();

  private final List<Socket> sockets = new ArrayList<>();
  private Memberlist node;

  @AfterEach
  void closeSockets() throws IOException {
    for (var socket : sockets) {
      socket.close();
    }
    sockets.clear();
  }

  private Socket connect() throws IOException {
    var socket = new Socket("127.0.0.1", node.config().bindPort());
    sockets.add(socket);
    socket.setSoTimeout((int) Nodes.PATIENCE.toMillis());
    return socket;
  }

  /** Sends a frame, and returns whether the node keeps the connection. */
  private boolean ask(Socket socket) throws IOException {
    var codec = new StreamCodec(() -> CodecSettings.of(node.config()), nonce -> {}, size -> {});
    var hello = new Frame.Data(Frame.Activity.ACTIVE, 1, 0, 0, 0, 0, 0, 0, "b", "", List.of());
    var ping = KeepAlive.ask(new Ping(-1, "a", null, "").withFrame(hello.encode()));
    socket.getOutputStream().write(codec.encodePing(ping));
    return KeepAlive.isAgreed(codec.readAnswer(socket.getInputStream()).readAck());
  }

  private static boolean handshake(Socket socket) {
    try {
      socket.getOutputStream().write(KeepAlive.HANDSHAKE);
      return socket.getInputStream().read() == KeepAlive.HANDSHAKE;
    } catch (IOException e) {
      return false;
    }
  }

  @Test
  void aConnectionThatExpiresOrIsAbandonedEndsWithoutALogLine() throws IOException {
    node = nodes.start("a");
    var lines = new ListAppender<ILoggingEvent>();
    var logger = (Logger) LoggerFactory.getLogger("io.memberlist");
    lines.start();
    logger.addAppender(lines);
    try {
      eventually(() -> {
        try (var abandoned = connect()) {
          abandoned.setSoLinger(true, 0);
          return ask(abandoned) && handshake(abandoned);
        }
      });
      var silent = connect();
      assertThat(ask(silent)).isTrue();

      assertThat(silent.getInputStream().read()).isEqualTo(-1);
      node.shutdown();
    } finally {
      logger.detachAppender(lines);
    }
    assertThat(lines.list)
        .filteredOn(line -> line.getLevel().isGreaterOrEqual(Level.INFO))
        .allMatch(line -> line.getFormattedMessage().startsWith("Node a "));
  }

  @Test
  void aConnectionBeyondTheLimitIsServedAndDeclinedAndAllPlacesReturn() {
    node = nodes.start("a");

    for (int round = 0; round < 2; round++) {
      eventually(() -> {
        closeSockets();
        int kept = 0;
        while (kept <= KeepAlive.MAX_IDLE && ask(connect())) {
          kept++;
        }
        return kept == KeepAlive.MAX_IDLE;
      });
    }
  }

  @Test
  void anIdleConnectionLeavesItsPlaceToOtherStreams() {
    node = nodes.start("a", c -> c.limits(limits -> limits.withStreams(1)));

    eventually(() -> {
      closeSockets();
      try {
        var first = connect();
        return ask(first) && ask(connect()) && handshake(first);
      } catch (IOException | MalformedMessageException e) {
        return false; // The previous stream has not become idle yet.
      }
    });
  }

  @Test
  void aNodeThatIsShortOfThreadsHoldsNoneIdle() throws IOException {
    var exhausted = new AtomicBoolean(true);
    ThreadFactory threads =
        body -> {
          if (exhausted.get()) {
            throw new OutOfMemoryError("unable to create native thread");
          }
          return new Thread(body);
        };
    node = nodes.start("a", c -> c.streamThreads(threads));
    assertThat(connect().getInputStream().read()).isEqualTo(-1);

    exhausted.set(false);

    assertThat(ask(connect())).isFalse();
  }

  @Test
  void aShutdownEndsIdleConnectionsAndARestartAcceptsNewOnes() throws IOException {
    node = nodes.start("a");
    var idle = connect();
    assertThat(ask(idle)).isTrue();

    node.shutdown();
    assertThat(Nodes.threads("a")).isEmpty();
    node.start();

    assertThat(handshake(idle)).isFalse();
    assertThat(ask(connect())).isTrue();
  }
}
