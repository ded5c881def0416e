package io.memberlist.internal.driver;

import static io.memberlist.internal.driver.StandingStreams.CAPACITY;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.transport.StreamConnection;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node holds no more sockets than the peers that watch it need. */
@Tag("sockets")
class StandingStreamsTest {

  private final Deadlines deadlines = new Deadlines("a", _ -> {});
  private StandingStreams streams = new StandingStreams(deadlines, Duration.ofDays(1));

  @AfterEach
  void stop() {
    deadlines.close();
  }

  @Test
  void aStreamThatItsPeerHasClosedIsReleasedWhenTheNextArrives() {
    var staying = kept();
    var replaced = kept();
    replaced.hungUp = true;

    var next = kept();

    assertThat(replaced.closed).isDone();
    assertThat(staying.closed).isNotDone();
    assertThat(next.closed).isNotDone();
  }

  @Test
  void aFullNodeTakesAnotherStreamOnceAPeerHasClosedOne() {
    var all = Stream.generate(this::kept).limit(CAPACITY).toList();
    assertThat(keeps(new Connection())).isFalse();

    all.get(0).hungUp = true;

    assertThat(keeps(new Connection())).isTrue();
  }

  @Test
  void theStreamsOfVanishedMachinesExpireAndMakeRoom() {
    streams = new StandingStreams(deadlines, Duration.ZERO);

    for (int i = 0; i <= CAPACITY; i++) {
      assertThat(kept().closed).succeedsWithin(Nodes.PATIENCE);
    }
  }

  private Connection kept() {
    var connection = new Connection();
    assertThat(keeps(connection)).isTrue();
    return connection;
  }

  private boolean keeps(Connection connection) {
    boolean room = streams.reserve();
    if (room) {
      streams.keep(new TimedStream(connection, deadlines));
    }
    return room;
  }

  private static final class Connection implements StreamConnection {
    final CompletableFuture<Void> closed = new CompletableFuture<>();
    boolean hungUp;

    @Override
    public InputStream input() throws IOException {
      if (hungUp) {
        return InputStream.nullInputStream();
      }
      throw new SocketTimeoutException();
    }

    @Override
    public OutputStream output() {
      return OutputStream.nullOutputStream();
    }

    @Override
    public InetSocketAddress remoteAddress() {
      return new InetSocketAddress(0);
    }

    @Override
    public void deadline(long nanoTime) {}

    @Override
    public void close() {
      closed.complete(null);
    }
  }
}
