package io.memberlist.internal.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.memberlist.AliveDelegate;
import io.memberlist.Delegate;
import io.memberlist.EventDelegate;
import io.memberlist.MergeDelegate;
import io.memberlist.Node;
import io.memberlist.TrafficObserver;
import io.memberlist.VetoException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Delegates that throw an {@code Error} of the application's own, as Kotlin's {@code TODO()} does:
 * the call fails, and the next one gets its chance.
 */
@Tag("sockets")
class ErrorsOfDelegatesTest {

  private static final class NotImplementedError extends Error {
    private static final long serialVersionUID = 1L;

    NotImplementedError() {
      super("An operation is not implemented.");
    }
  }

  @RegisterExtension final Nodes nodes = new Nodes();

  private final Queue<String> seen = new ConcurrentLinkedQueue<>();

  private void see(String what) {
    seen.add(what);
    if (what.endsWith("1")) {
      throw new NotImplementedError();
    }
  }

  @Test
  void laterEventsAreDelivered() {
    EventDelegate events =
        new EventDelegate() {
          @Override
          public void notifyJoin(Node node) {
            see(node.name());
          }
        };
    var node = nodes.start("a", c -> c.events(events));
    for (var name : List.of("b1", "b2")) {
      nodes.start(name).join(List.of(Nodes.seed(node)));
    }

    Nodes.eventually(() -> List.copyOf(seen).equals(List.of("a", "b1", "b2")));
  }

  @Test
  void laterMessagesAreDelivered() {
    Delegate messages =
        new Delegate() {
          @Override
          public void notifyMsg(byte[] message) {
            see("message " + message.length);
          }
        };
    var pair = nodes.pair(c -> c.delegate(messages));
    pair.get(0).sendReliable(pair.get(1).localNode(), new byte[1]);
    Nodes.eventually(() -> !seen.isEmpty());
    pair.get(0).sendReliable(pair.get(1).localNode(), new byte[2]);

    Nodes.eventually(() -> List.copyOf(seen).equals(List.of("message 1", "message 2")));
  }

  @Test
  void aJoinFailsInsteadOfWaitingForEver() {
    MergeDelegate merge =
        peers -> {
          throw new NotImplementedError();
        };
    var a = nodes.start("a");
    var b = nodes.start("b", c -> c.merge(merge));

    assertThatThrownBy(() -> b.join(List.of(Nodes.seed(a))))
        .hasMessageContaining("An operation is not implemented.");
  }

  @Test
  void theProtocolGoesOn() {
    AliveDelegate alive = peer -> see(peer.name());
    var a = nodes.start("a1");
    var b = nodes.start("b", c -> c.alive(alive));
    b.join(List.of(Nodes.seed(a)));

    assertThat(b.numMembers()).as("the refused one is not a member").isEqualTo(1);
    assertThat(b.ping("a1", a.localNode().address())).isPositive();
  }

  @Test
  void anOwnNodeThatIsRefusedByAnErrorDoesNotStart() {
    AliveDelegate alive =
        peer -> {
          throw new NotImplementedError();
        };

    assertThatThrownBy(() -> nodes.start("a", c -> c.alive(alive)))
        .isInstanceOf(VetoException.class);
  }

  @Test
  void anObserverThatFailsAnAssertionIsNotAskedAgainAndPacketsStillArrive() {
    var pair = nodes.pair(c -> c);
    var a = pair.get(0);
    a.observe(
        new TrafficObserver() {
          @Override
          public void received(
              Kind kind, @Nullable String peer, InetSocketAddress from, int bytes) {
            seen.add(kind.name());
            throw new AssertionError("of the application");
          }
        });

    for (int i = 0; i < 3; i++) {
      assertThat(pair.get(1).ping("a", a.localNode().address())).isPositive();
    }

    assertThat(seen).hasSize(1);
  }

  @Test
  void anObserverThatLeavesItsThreadInterruptedHarmsNothing() {
    var pair = nodes.pair(c -> c);
    var a = pair.get(0);
    a.observe(
        new TrafficObserver() {
          @Override
          public void received(
              Kind kind, @Nullable String peer, InetSocketAddress from, int bytes) {
            Thread.currentThread().interrupt();
          }
        });

    for (int i = 0; i < 3; i++) {
      assertThat(pair.get(1).ping("a", a.localNode().address())).isPositive();
    }
  }
}
