package io.memberlist.internal.driver;

import io.memberlist.Config;
import io.memberlist.Node;
import io.memberlist.Problem;
import io.memberlist.internal.guard.Guard;
import io.memberlist.internal.log.LogEvent.Level;
import io.memberlist.internal.log.Logs;
import io.memberlist.internal.node.Addresses;
import io.memberlist.internal.node.Lane;
import io.memberlist.internal.node.Life;
import io.memberlist.internal.node.Life.Failure;
import io.memberlist.internal.node.Measurements;
import io.memberlist.internal.node.Member;
import io.memberlist.internal.node.Operations;
import io.memberlist.internal.node.Watchdog;
import io.memberlist.internal.wire.NodeAddress;
import io.memberlist.transport.AdvertisedAddress;
import io.memberlist.transport.PacketListener;
import io.memberlist.transport.Transport;
import io.memberlist.transport.TransportFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** One life of a node on threads and a transport. Nothing of it outlives {@link #shutdown()}. */
final class Engine implements Life {

  private static final Duration GOODBYE = Duration.ofSeconds(5);
  private static final Duration STREAMS_END = Duration.ofSeconds(1);
  private static final Duration CORE_END = Duration.ofSeconds(1);
  private static final Duration LANES_END = Duration.ofSeconds(3);

  private final Transport transport;
  private final ThreadedPlace place;
  private final Logs logs;
  private final Member member;
  private final Thread coreThread;
  private final Thread callbackThread;
  private final @Nullable Thread messageThread;
  private final Watchdog watch;
  private final BiConsumer<Life, Throwable> onFailure;
  private final AtomicReference<@Nullable Failure> failure = new AtomicReference<>();

  /** Fails as soon as the node is to end, so that its start waits for nobody any more. */
  private final CompletableFuture<Object> ending = new CompletableFuture<>();

  private volatile boolean closing;

  /** Binds the transport; no thread runs yet. */
  static Life open(
      Config configured, Measurements measurements, BiConsumer<Life, Throwable> onFailure) {
    var meta = Operations.meta(configured);
    var transport =
        configured
            .transportFactory()
            .create(
                new TransportFactory.Context(
                    configured.name(),
                    configured.bindAddr(),
                    configured.bindPort(),
                    measurements.statistics()));
    try {
      var config = configured.toBuilder().bindPort(transport.boundPort()).build();
      return new Engine(config, configured.bindPort(), meta, transport, measurements, onFailure);
    } catch (RuntimeException | Error e) {
      transport.shutdown();
      throw e;
    }
  }

  private Engine(
      Config config,
      int configuredPort,
      byte @Nullable [] meta,
      Transport transport,
      Measurements measurements,
      BiConsumer<Life, Throwable> onFailure) {
    this.transport = transport;
    this.onFailure = onFailure;
    place =
        new ThreadedPlace(config, configuredPort, transport, new Surroundings(), this::keepHouse);
    logs = place.logs();
    member = new Member(place, config, meta, measurements);
    coreThread = vital("core", () -> place.loop.run(member.core()));
    callbackThread = vital("callbacks", member.callbacks());
    var messages = member.messages();
    watch =
        new Watchdog(
            place.loop.activity(),
            place.inbox::fill,
            member.callbacks(),
            messages,
            transport::droppedPackets,
            place);
    messageThread = messages == null ? null : vital("messages", messages);
  }

  private Thread vital(String role, Runnable body) {
    return Guard.daemon(
        member.config().name(), role, () -> Guard.vital(body, () -> closing, this::fail));
  }

  /**
   * The node cannot go on. From now on it says so, and nobody waits for it any more; a separate
   * thread shuts it down, so that the application may start it anew.
   */
  private void fail(Throwable why) {
    if (closing || !failure.compareAndSet(null, new Failure(why, Instant.now()))) {
      return;
    }
    closing = true;
    Guard.fail(ending, new IllegalStateException("the node stopped unexpectedly", why));
    var name = member.config().name();
    var text = "Node " + name + " stopped unexpectedly and is no longer a member";
    Guard.run(() -> logs.state().log(Level.ERROR, text, why), e -> {});
    Guard.repeat(
        () -> {
          Guard.daemon(name, "end", () -> onFailure.accept(this, why)).start();
          return false;
        },
        e -> {}); // there may be no thread for a while
  }

  @Override
  public boolean over() {
    return failure.get() != null;
  }

  @Override
  public @Nullable Failure failure() {
    return failure.get();
  }

  @Override
  public List<Problem> problems() {
    return watch.problems(place.nanos());
  }

  @Override
  public Member member() {
    return member;
  }

  @Override
  public boolean closing() {
    return closing;
  }

  @Override
  public void start() {
    try {
      place.checkSoon();
      member.warmUp();
      coreThread.start();
      callbackThread.start();
      if (messageThread != null) {
        messageThread.start();
      }
      var started = member.start();
      Futures.await(CompletableFuture.anyOf(started, ending), "start");
      transport.start(packets(), new StreamAcceptor(member, place));
      FirstAddress.log(member.config(), place.advertised(), logs);
    } catch (RuntimeException | Error e) {
      shutdown();
      throw e;
    }
  }

  /** Returns whether something is unsettled, and has to be checked again. */
  private boolean keepHouse() {
    logs.members().flush();
    watch.lookAtSocket();
    watch.tick();
    place.checkAddress();
    return !watch.allIdle() || place.announced.needsPolling();
  }

  @Override
  public void abandonStart(RuntimeException why) {
    Guard.fail(ending, why);
  }

  private PacketListener packets() {
    return new PacketListener() {
      @Override
      public void onPacket(
          byte[] buffer, int offset, int length, InetSocketAddress from, long receivedNanos) {
        place.housekeeping.packetArrived(receivedNanos);
        if (watch.coreStalled(receivedNanos)) {
          place.housekeeping.checkNow();
        }
        member.receive(buffer, offset, length, Addresses.of(from), receivedNanos);
      }

      @Override
      public void onFailure(Throwable why) {
        fail(why);
      }
    };
  }

  /** Lets the address check see the members, and announce a new address. */
  private final class Surroundings implements AnnouncedAddress.Cluster {
    @Override
    public boolean alone() {
      return member.core().view().othersAlive() == 0;
    }

    @Override
    public List<InetAddress> others() {
      return member.core().view().allNodes().stream()
          .filter(node -> !node.name().equals(member.config().name()))
          .sorted(Comparator.comparing(Node::state))
          .map(node -> node.address().getAddress())
          .toList();
    }

    @Override
    public void move(AdvertisedAddress to) {
      var address = new NodeAddress(to.ip(), to.port());
      var meta = Operations.meta(member.config());
      var core = member.core();
      CompletableFuture<Boolean> goodbye =
          core.command(
              (moved, done, now) ->
                  moved.moveTo(address, meta, () -> core.finish(done, true), now));
      try {
        Futures.await(goodbye, GOODBYE.toNanos(), "a change of the address");
      } catch (TimeoutException e) {
        logs.state().log(Level.DEBUG, "Some members may not know of the address change yet");
      } finally {
        core.tell((back, now) -> back.comeBack(meta, now));
      }
    }
  }

  @Override
  public boolean ownsCurrentThread() {
    var current = Thread.currentThread();
    return current == coreThread
        || current == callbackThread
        || current == messageThread
        || place.streams.isCurrentThread();
  }

  /** Streams first, then the core, then the application, which is told the rest. */
  @Override
  public void shutdown() {
    closing = true;
    place.streams.stopping();
    member.close();
    place.inbox.close();
    try {
      transport.shutdown();
    } catch (Throwable e) {
      logs.transport().log(Level.ERROR, "The transport did not shut down: " + e);
    }
    place.streams.close(STREAMS_END);
    end(coreThread, CORE_END, () -> {});
    member.callbacks().close();
    var messages = member.messages();
    if (messages != null) {
      messages.close();
    }
    endLanes(messages);
    place.deadlines.close();
    member.measurements().clearGauges();
    logs.members().flush();
    var name = member.config().name();
    logs.state()
        .unlimited(
            Level.INFO, "Node " + name + " stopped", Map.of("node", name, "state", "stopped"));
  }

  private void endLanes(@Nullable Lane messages) {
    long end = place.nanos() + LANES_END.toNanos();
    end(callbackThread, LANES_END, member.callbacks()::discard);
    if (messages != null && messageThread != null) {
      var left = Duration.ofNanos(Math.max(1_000_000, end - place.nanos()));
      end(messageThread, left, messages::discard);
    }
  }

  /**
   * Waits for the thread, then interrupts it.
   *
   * @param discard takes away first what it would turn to after the interrupt
   */
  private static void end(Thread thread, Duration limit, Runnable discard) {
    if (thread != Thread.currentThread() && !Guard.join(thread, limit)) {
      discard.run();
      thread.interrupt();
    }
  }
}
