package io.memberlist.internal.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.memberlist.EventDelegate;
import io.memberlist.Memberlist;
import io.memberlist.Memberlist.Status;
import io.memberlist.Node;
import io.memberlist.transport.Address;
import io.memberlist.transport.AdvertisedAddress;
import io.memberlist.transport.NetTransport;
import io.memberlist.transport.PacketListener;
import io.memberlist.transport.StreamConnection;
import io.memberlist.transport.StreamListener;
import io.memberlist.transport.Transport;
import io.memberlist.transport.TransportFactory;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.slf4j.LoggerFactory;

/** A node that cannot go on ends as a whole, says so, and can be started anew. */
class FailureTest {

  private static final Error WHY = new Error("the reading thread is dead");

  @RegisterExtension final Nodes nodes = new Nodes();

  private final AtomicReference<PacketListener> listener = new AtomicReference<>();
  private final CompletableFuture<Void> transportClosed = new CompletableFuture<>();
  private volatile @Nullable Runnable beforeSendFails;
  private final TransportFactory factory =
      context -> new BreakableTransport(NetTransport.factory().create(context));

  @Test
  void theNodeSaysThatItIsNoMemberAnyMoreAndWhy() {
    var told = new CompletableFuture<Throwable>();
    EventDelegate events =
        new EventDelegate() {
          @Override
          public void notifyFailure(Throwable why) {
            told.complete(why);
          }
        };
    var node = nodes.start("a", c -> c.transportFactory(factory).events(events));

    listener.get().onFailure(WHY);

    assertThat(node.status()).isEqualTo(Status.STOPPED);
    assertThat(node.failure()).containsSame(WHY);
    assertThat(node.members()).isEmpty();
    assertThatThrownBy(() -> node.join(List.of("127.0.0.1")))
        .isInstanceOf(IllegalStateException.class);
    assertThat(told).succeedsWithin(60, TimeUnit.SECONDS).isSameAs(WHY);
    Nodes.eventually(() -> Nodes.threads("a").isEmpty());
  }

  @Test
  void theFailureListenerCanRestartTheNode() {
    var self = new AtomicReference<Memberlist>();
    Queue<String> seen = new ConcurrentLinkedQueue<>();
    EventDelegate events =
        new EventDelegate() {
          @Override
          public void notifyJoin(Node node) {
            seen.add("join");
          }

          @Override
          public void notifyFailure(Throwable why) {
            seen.add("failure");
            self.get().start();
          }
        };
    var node = nodes.start("a", c -> c.transportFactory(factory).events(events));
    self.set(node);

    listener.get().onFailure(WHY);

    Nodes.eventually(() -> seen.size() == 3);
    // the thread that was told returns from start() a moment after the event
    Nodes.eventually(() -> !Nodes.threads("a").contains("memberlist-a-end"));
    assertThat(node.status()).isEqualTo(Status.RUNNING);
    assertThat(seen).containsExactly("join", "failure", "join");
    assertThat(node.failure()).isEmpty();
    assertThat(node.numMembers()).isEqualTo(1);
  }

  @Test
  void itCanBeStartedAnewAtOnce() {
    var node = nodes.start("a", c -> c.transportFactory(factory));

    listener.get().onFailure(WHY);
    node.start();

    // the thread that ends the failed life may come second, and must leave the new one alone
    Nodes.eventually(() -> !Nodes.threads("a").contains("memberlist-a-end"));
    assertThat(node.status()).isEqualTo(Status.RUNNING);
  }

  @Test
  void aWaitingCallerIsToldOfTheFailure() {
    var node =
        nodes.start(
            "a",
            c ->
                c.transportFactory(factory)
                    .probeInterval(Duration.ZERO)
                    .gossipInterval(Duration.ofMinutes(1)));
    nodes.start("b").join(List.of(Nodes.seed(node)));
    Nodes.members(node, 2);
    var leave = Nodes.inBackground(() -> node.leave(Duration.ofMinutes(1)));
    Nodes.eventually(() -> node.status() == Status.LEFT);

    listener.get().onFailure(WHY);

    assertThat(leave).failsWithin(60, TimeUnit.SECONDS);
    // The thread that shuts the failed node down can end after the caller has been told.
    Nodes.eventually(() -> Nodes.threads("a").isEmpty());
  }

  @Test
  void aPingThatTheShutdownCutsOffIsNoError() {
    var sending = new CompletableFuture<Void>();
    var errors =
        errorsOfProbesUntil(
            sending::isDone,
            () -> {
              sending.complete(null);
              transportClosed.join();
            });

    assertThat(errors).isEmpty();
  }

  @Test
  void aPingThatFailsWhileTheNodeRunsIsAnError() {
    var packets = new AtomicInteger();

    var errors = errorsOfProbesUntil(() -> packets.get() > 1, packets::incrementAndGet);

    assertThat(errors).anyMatch(line -> line.startsWith("Could not ping b"));
  }

  /** Lets every packet of a node that only probes fail, and then shuts the node down. */
  private List<String> errorsOfProbesUntil(Callable<Boolean> end, Runnable beforeFailure) {
    var logger = (Logger) LoggerFactory.getLogger("io.memberlist");
    var lines = new ListAppender<ILoggingEvent>();
    lines.start();
    logger.addAppender(lines);
    try {
      var b = nodes.start("b");
      beforeSendFails = beforeFailure;
      var prober =
          nodes.start(
              "prober",
              c ->
                  c.transportFactory(factory)
                      .gossipInterval(Duration.ZERO)
                      .probeInterval(Duration.ofMillis(50))
                      .probeTimeout(Duration.ofMillis(25)));
      b.join(List.of(Nodes.seed(prober)));
      Nodes.eventually(end);
      prober.shutdown();
    } finally {
      logger.detachAppender(lines);
    }
    return lines.list.stream()
        .filter(line -> line.getLevel() == Level.ERROR)
        .filter(line -> line.getThreadName().startsWith("memberlist-prober-"))
        .map(ILoggingEvent::getFormattedMessage)
        .toList();
  }

  /** Leaves its listener to the test, which says when the transport has ended. */
  private final class BreakableTransport implements Transport {

    private final Transport target;

    BreakableTransport(Transport target) {
      this.target = target;
    }

    @Override
    public void start(PacketListener packets, StreamListener streams) {
      listener.set(packets);
      target.start(packets, streams);
    }

    @Override
    public AdvertisedAddress finalAdvertiseAddress(@Nullable String ip, int port) {
      return target.finalAdvertiseAddress(ip, port);
    }

    @Override
    public int boundPort() {
      return target.boundPort();
    }

    @Override
    public long writeTo(byte[] buffer, int offset, int length, Address to) throws IOException {
      var hook = beforeSendFails;
      if (hook != null) {
        hook.run();
        throw new ClosedChannelException();
      }
      return target.writeTo(buffer, offset, length, to);
    }

    @Override
    public StreamConnection dial(Address to, Duration timeout) throws IOException {
      return target.dial(to, timeout);
    }

    @Override
    public void shutdown() {
      target.shutdown();
      transportClosed.complete(null);
    }
  }
}
