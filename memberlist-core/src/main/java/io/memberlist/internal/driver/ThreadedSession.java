package io.memberlist.internal.driver;

import io.memberlist.Config;
import io.memberlist.Node;
import io.memberlist.Problem;
import io.memberlist.internal.guard.Guard;
import io.memberlist.internal.log.LogEvent.Level;
import io.memberlist.internal.log.Logs;
import io.memberlist.internal.node.Addresses;
import io.memberlist.internal.node.DeliveryQueue;
import io.memberlist.internal.node.LocalNode;
import io.memberlist.internal.node.Measurements;
import io.memberlist.internal.node.Operations;
import io.memberlist.internal.node.Session;
import io.memberlist.internal.node.Session.Failure;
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
final class ThreadedSession implements Session {

  private static final Duration GOODBYE = Duration.ofSeconds(5);
  private static final Duration STREAMS_END = Duration.ofSeconds(1);
  private static final Duration CORE_END = Duration.ofSeconds(1);
  private static final Duration LANES_END = Duration.ofSeconds(3);

  private final Transport transport;
  private final ThreadedRuntime runtime;
  private final Logs logs;
  private final LocalNode localNode;
  private final Thread coreThread;
  private final Thread callbackThread;
  private final @Nullable Thread messageThread;
  private final Watchdog watch;
  private final BiConsumer<Session, Throwable> onFailure;
  private final AtomicReference<@Nullable Failure> failure = new AtomicReference<>();

  /** Fails as soon as the node is to end, so that its start waits for nobody any more. */
  private final CompletableFuture<Object> ending = new CompletableFuture<>();

  private volatile boolean closing;

  /** Binds the transport; no thread runs yet. */
  static Session open(
      Config configured, Measurements measurements, BiConsumer<Session, Throwable> onFailure) {
    var meta = Operations.nodeMeta(configured);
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
      return new ThreadedSession(
          config, configured.bindPort(), meta, transport, measurements, onFailure);
    } catch (RuntimeException | Error e) {
      transport.shutdown();
      throw e;
    }
  }

  private ThreadedSession(
      Config config,
      int configuredPort,
      byte @Nullable [] meta,
      Transport transport,
      Measurements measurements,
      BiConsumer<Session, Throwable> onFailure) {
    this.transport = transport;
    this.onFailure = onFailure;
    runtime =
        new ThreadedRuntime(config, configuredPort, transport, new Surroundings(), this::keepHouse);
    logs = runtime.logs();
    localNode = new LocalNode(runtime, config, meta, measurements);
    coreThread = vital("core", () -> runtime.loop.run(localNode.runner()));
    callbackThread = vital("callbacks", localNode.callbacks());
    var messages = localNode.messages();
    watch =
        new Watchdog(
            runtime.loop.activity(),
            runtime.inbox::fill,
            localNode.callbacks(),
            messages,
            transport::droppedPackets,
            runtime);
    messageThread = messages == null ? null : vital("messages", messages);
  }

  private Thread vital(String role, Runnable body) {
    return Guard.newDaemonThread(
        localNode.config().name(), role, () -> Guard.runEssential(body, () -> closing, this::fail));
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
    var name = localNode.config().name();
    var text = "Node " + name + " stopped unexpectedly and is no longer a member";
    Guard.run(() -> logs.state().log(Level.ERROR, text, why), e -> {});
    Guard.repeat(
        () -> {
          Guard.newDaemonThread(name, "end", () -> onFailure.accept(this, why)).start();
          return false;
        },
        e -> {}); // there may be no thread for a while
  }

  @Override
  public boolean hasFailed() {
    return failure.get() != null;
  }

  @Override
  public @Nullable Failure failure() {
    return failure.get();
  }

  @Override
  public List<Problem> problems() {
    return watch.problems(runtime.nanoTime());
  }

  @Override
  public LocalNode localNode() {
    return localNode;
  }

  @Override
  public boolean isClosing() {
    return closing;
  }

  @Override
  public void start() {
    try {
      runtime.scheduleSelfCheck();
      localNode.warmUp();
      coreThread.start();
      callbackThread.start();
      if (messageThread != null) {
        messageThread.start();
      }
      var started = localNode.start();
      Futures.await(CompletableFuture.anyOf(started, ending), "start");
      transport.start(packets(), new StreamAcceptor(localNode, runtime));
      FirstAddress.log(localNode.config(), runtime.advertisedAddress(), logs);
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
    runtime.scheduleAddressCheck();
    return !watch.allIdle() || runtime.announced.needsPolling();
  }

  @Override
  public void abortStart(RuntimeException why) {
    Guard.fail(ending, why);
  }

  private PacketListener packets() {
    return new PacketListener() {
      @Override
      public void onPacket(
          byte[] buffer, int offset, int length, InetSocketAddress from, long receivedNanos) {
        runtime.housekeeping.packetArrived(receivedNanos);
        if (watch.coreStalled(receivedNanos)) {
          runtime.housekeeping.checkNow();
        }
        localNode.receive(buffer, offset, length, Addresses.of(from), receivedNanos);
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
      return localNode.runner().view().othersAlive() == 0;
    }

    @Override
    public List<InetAddress> others() {
      return localNode.runner().view().allNodes().stream()
          .filter(node -> !node.name().equals(localNode.config().name()))
          .sorted(Comparator.comparing(Node::state))
          .map(node -> node.address().getAddress())
          .toList();
    }

    @Override
    public void move(AdvertisedAddress to) {
      var address = new NodeAddress(to.ip(), to.port());
      var meta = Operations.nodeMeta(localNode.config());
      var runner = localNode.runner();
      CompletableFuture<Void> goodbye =
          runner.startCommand(
              (moved, done, now) ->
                  moved.moveTo(address, meta, () -> runner.completeAfterPublish(done), now));
      try {
        Futures.await(goodbye, GOODBYE.toNanos(), "a change of the address");
      } catch (TimeoutException e) {
        logs.state().log(Level.DEBUG, "Some members may not know of the address change yet");
      } finally {
        runner.submit((back, now) -> back.finishMove(meta, now));
      }
    }
  }

  @Override
  public boolean ownsCurrentThread() {
    var current = Thread.currentThread();
    return current == coreThread
        || current == callbackThread
        || current == messageThread
        || runtime.streams.isCurrentThread();
  }

  /** Streams first, then the core, then the application, which is told the rest. */
  @Override
  public void shutdown() {
    closing = true;
    runtime.streams.stopping();
    localNode.close();
    runtime.inbox.close();
    try {
      transport.shutdown();
    } catch (Throwable e) {
      logs.transport().log(Level.ERROR, "The transport did not shut down: " + e);
    }
    runtime.streams.close(STREAMS_END);
    end(coreThread, CORE_END, () -> {});
    localNode.callbacks().close();
    var messages = localNode.messages();
    if (messages != null) {
      messages.close();
    }
    endLanes(messages);
    runtime.deadlines.close();
    localNode.measurements().clearGauges();
    logs.members().flush();
    var name = localNode.config().name();
    logs.state()
        .logUnlimited(
            Level.INFO, "Node " + name + " stopped", Map.of("node", name, "state", "stopped"));
  }

  private void endLanes(@Nullable DeliveryQueue messages) {
    long end = runtime.nanoTime() + LANES_END.toNanos();
    end(callbackThread, LANES_END, localNode.callbacks()::discard);
    if (messages != null && messageThread != null) {
      var left = Duration.ofNanos(Math.max(1_000_000, end - runtime.nanoTime()));
      end(messageThread, left, messages::discard);
    }
  }

  /**
   * Waits for the thread, then interrupts it.
   *
   * @param discard takes away first what it would turn to after the interrupt
   */
  private static void end(Thread thread, Duration limit, Runnable discard) {
    if (thread != Thread.currentThread() && !Guard.joinUninterruptibly(thread, limit)) {
      discard.run();
      thread.interrupt();
    }
  }
}
