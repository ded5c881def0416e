package io.memberlist.internal.driver;

import static io.memberlist.internal.driver.Nodes.PATIENCE;
import static io.memberlist.internal.driver.Nodes.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.internal.guard.Guard;
import io.memberlist.internal.node.StreamExchange;
import io.memberlist.internal.wire.KeepAlive;
import io.memberlist.metrics.Statistics;
import io.memberlist.transport.Address;
import io.memberlist.transport.NetTransport;
import io.memberlist.transport.Transport;
import io.memberlist.transport.TransportFactory;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The sender's side of keep-alive, with a peer that returns each request. */
@Tag("sockets")
class StreamDialerTest {

  private static final byte REQUEST = 7;

  enum Handshake {
    ANSWERED,
    IGNORED,
    CLOSED
  }

  private enum Connection {
    SINGLE_USE,
    KEPT,
    REUSED
  }

  private final Transport transport =
      NetTransport.factory()
          .create(new TransportFactory.Context("a", "127.0.0.1", 0, new Statistics()));
  private final ThreadedRuntime runtime =
      new ThreadedRuntime(Nodes.config("a").build(), 0, transport, null, () -> false, _ -> {});
  private final AtomicInteger open = new AtomicInteger();
  private final AtomicInteger requests = new AtomicInteger();
  private volatile Handshake handshake = Handshake.ANSWERED;
  private Peer peer;
  private int sent;

  @BeforeEach
  void startPeer() throws IOException {
    peer = new Peer();
    Guard.newDaemonThread("peer", "accept", this::accept).start();
  }

  @AfterEach
  void stop() throws IOException {
    transport.shutdown();
    runtime.deadlines.close();
    peer.close();
  }

  private void accept() {
    try {
      while (true) {
        var socket = peer.streams.accept();
        open.incrementAndGet();
        Guard.newDaemonThread("peer", "stream", () -> serve(socket)).start();
      }
    } catch (IOException e) {
      // The test has ended.
    }
  }

  private void serve(Socket socket) {
    try (socket) {
      var in = socket.getInputStream();
      for (int next = in.read(); next >= 0; next = in.read()) {
        requests.addAndGet(next == REQUEST ? 1 : 0);
        if (next != KeepAlive.HANDSHAKE || handshake == Handshake.ANSWERED) {
          socket.getOutputStream().write(next);
        } else if (handshake == Handshake.CLOSED) {
          return;
        }
      }
    } catch (IOException e) {
      // The dialer has reset the connection.
    } finally {
      open.decrementAndGet();
    }
  }

  private Connection send() {
    sent++;
    long deadline = runtime.nanoTime() + Duration.ofSeconds(4).toNanos();
    return runtime.dial(new Address(peer.address(), "b"), deadline, new Exchange()).join();
  }

  private final class Exchange implements StreamExchange<Connection> {
    private Connection connection = Connection.SINGLE_USE;

    @Override
    public boolean wantsKeepAlive() {
      return true;
    }

    @Override
    public void askForKeepAlive(boolean reused) {
      connection = reused ? Connection.REUSED : Connection.KEPT;
    }

    @Override
    public boolean isKeptAlive() {
      return connection != Connection.SINGLE_USE;
    }

    @Override
    public byte[] request() {
      return new byte[] {REQUEST};
    }

    @Override
    public long deadline() {
      return runtime.nanoTime() + PATIENCE.toNanos();
    }

    @Override
    public boolean expectsResponse() {
      return true;
    }

    @Override
    public Connection readResponse(InputStream in) throws IOException {
      assertThat(in.read()).isEqualTo(REQUEST);
      return connection;
    }
  }

  @Test
  void anIdleConnectionIsReusedUntilItExpires() {
    eventually(() -> send() == Connection.REUSED);

    eventually(() -> open.get() == 0);

    assertThat(send()).isEqualTo(Connection.KEPT);
  }

  @ParameterizedTest
  @EnumSource(names = {"IGNORED", "CLOSED"})
  void afterAFailedHandshakeTheRequestGoesOnceOverANewConnection(Handshake failure) {
    handshake = failure;

    eventually(() -> send() == Connection.SINGLE_USE);

    eventually(() -> open.get() == 0);
    assertThat(requests).hasValue(sent);
  }

  @Test
  void aShutdownClosesIdleConnectionsWithoutTheirTimer() {
    assertThat(send()).isEqualTo(Connection.KEPT);

    runtime.deadlines.close();
    transport.shutdown();

    eventually(() -> open.get() == 0);
  }
}
