package io.memberlist.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.internal.wire.KeepAlive;
import io.memberlist.transport.Address;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

class IdleConnectionsTest {

  private static final Address A = new Address(new InetSocketAddress("127.0.0.1", 7946), "a");
  private static final Address B = new Address(new InetSocketAddress("127.0.0.1", 7947), "b");

  private boolean shutDown;
  private final TestRuntime runtime =
      new TestRuntime() {
        @Override
        public Future<?> scheduleAt(long nanos, Runnable action) {
          return shutDown ? null : new CompletableFuture<>();
        }
      };
  private final List<String> closed = new ArrayList<>();
  private final IdleConnections<String> idle = new IdleConnections<>(runtime, closed::add);

  private void pass(int seconds) {
    runtime.now.addAndGet(Duration.ofSeconds(seconds).toNanos());
  }

  @Test
  void aConnectionIsReusedOnlyForItsOwnPeer() {
    idle.keep(A, "to a");
    idle.keep(B, "to b");

    assertThat(idle.take(A)).isEqualTo("to a");
    assertThat(idle.take(A)).isNull();
    assertThat(closed).isEmpty();
  }

  @Test
  void aConnectionBeyondTheLimitIsClosed() {
    for (int i = 0; i < KeepAlive.MAX_IDLE; i++) {
      idle.keep(A, "kept");
    }

    assertThat(idle.mayAsk(B)).isFalse();
    idle.keep(B, "one too many");

    assertThat(closed).containsExactly("one too many");
  }

  @Test
  void aConnectionThatComesBackAfterTheShutdownIsClosed() {
    shutDown = true;

    idle.keep(A, "late");

    assertThat(closed).containsExactly("late");
  }

  @Test
  void afterAnUnansweredHandshakeThePeersOtherConnectionsAreNotTried() {
    idle.keep(A, "spare");

    idle.handshakeFailed(A, "silent");

    assertThat(closed).containsExactly("silent");
    assertThat(idle.take(A)).isNull();
  }

  @Test
  void eachPeerIsAskedAgainTenSecondsAfterItsUnansweredHandshake() {
    idle.handshakeFailed(A, "to a");
    pass(9);
    idle.handshakeFailed(B, "to b");
    assertThat(idle.mayAsk(A)).isFalse();

    pass(1);

    assertThat(idle.mayAsk(A)).isTrue();
    assertThat(idle.mayAsk(B)).isFalse();
  }
}
