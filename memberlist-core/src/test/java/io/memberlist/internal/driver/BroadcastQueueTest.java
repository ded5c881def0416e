package io.memberlist.internal.driver;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.memberlist.Delegate;
import io.memberlist.broadcast.Broadcast;
import io.memberlist.broadcast.TransmitLimitedQueue;
import io.memberlist.broadcast.UniqueBroadcast;
import io.memberlist.metrics.Metric;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A delegate that names its queue lets gossip rest while that is empty, and wakes it. */
@Tag("sockets")
class BroadcastQueueTest {

  @RegisterExtension final Nodes nodes = new Nodes();

  private final TransmitLimitedQueue queue = new TransmitLimitedQueue(1, () -> 2, () -> 3);

  private final Delegate queueing =
      new Delegate() {
        @Override
        public TransmitLimitedQueue broadcastQueue() {
          return queue;
        }
      };

  private record Message(byte[] message) implements UniqueBroadcast {
    @Override
    public boolean invalidates(Broadcast other) {
      return false;
    }

    @Override
    public void finished() {}
  }

  @Test
  void whatAFullQueueDropsIsCounted() {
    var alone = nodes.start("a", c -> c.delegate(queueing));

    for (int i = 0; i < 5; i++) {
      queue.queueBroadcast(new Message(new byte[1]));
    }
    alone.shutdown();
    alone.start();
    queue.queueBroadcast(new Message(new byte[1]));

    assertThat(alone.statistics().get(Metric.BROADCASTS_DROPPED)).isEqualTo(3);
  }

  @Test
  void queueingWakesTheNode() {
    var received = new CompletableFuture<String>();
    var a = nodes.start("a", c -> c.delegate(queueing));
    var b =
        nodes.start(
            "b",
            c ->
                c.delegate(
                    new Delegate() {
                      @Override
                      public void notifyMsg(byte[] message) {
                        received.complete(new String(message, UTF_8));
                      }
                    }));
    b.join(List.of(Nodes.seed(a)));
    Nodes.members(a, 2);
    Nodes.eventually(() -> a.queues().broadcasts() == 0);

    queue.queueBroadcast(new Message("wake up".getBytes(UTF_8)));

    assertThat(received).succeedsWithin(Duration.ofSeconds(20)).isEqualTo("wake up");
    Nodes.eventually(() -> queue.numQueued() == 0);
  }

  @Test
  void theLongestBroadcastArrivesAndALongerOneIsRefused() {
    var received = new CompletableFuture<Integer>();
    var receiving =
        new Delegate() {
          @Override
          public void notifyMsg(byte[] message) {
            received.complete(message.length);
          }
        };
    var a = nodes.start("a", c -> c.delegate(queueing).label("blue"));
    var b = nodes.start("b", c -> c.delegate(receiving).label("blue"));
    b.join(List.of(Nodes.seed(a)));

    assertThatIllegalArgumentException()
        .isThrownBy(() -> queue.queueBroadcast(new Message(new byte[1385])))
        .withMessageContainingAll("1385 bytes", "1384", "channel", "udpBufferSize");
    queue.queueBroadcast(new Message(new byte[1384]));

    assertThat(received).succeedsWithin(Duration.ofSeconds(20)).isEqualTo(1384);
  }
}
