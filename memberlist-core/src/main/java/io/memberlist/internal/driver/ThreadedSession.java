package io.memberlist.internal.driver;

import io.memberlist.Config;
import io.memberlist.Node;
import io.memberlist.Problem;
import io.memberlist.internal.guard.AsyncLog;
import io.memberlist.internal.guard.CleanThreads;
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
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A session on real threads and a transport. It owns the protocol thread and the threads that
 * deliver events and messages, none of which outlives {@link #shutdown()}.
 *
 * <p>If one of these threads or one of the transport's dies, the whole session fails, because a
 * node that works only in part harms its peers more than a dead one.
 */
final class ThreadedSession implements Session {

  private static final Duration ADDRESS_CHANGE_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration STREAMS_STOP_TIMEOUT = Duration.ofSeconds(1);
  private static final Duration PROTOCOL_STOP_TIMEOUT = Duration.ofSeconds(1);
  private static final Duration DELIVERY_STOP_TIMEOUT = Duration.ofSeconds(3);

  private final CleanThreads threads = CleanThreads.withCurrentLoader();
  private final Transport transport;
  private final ThreadedRuntime runtime;
  private final Logs logs;
  private final LocalNode localNode;
  private final Thread protocolThread;
  private final Thread callbackThread;
  private final @Nullable Thread messageThread;
  private final Watchdog watchdog;
  private final BiConsumer<Session, Throwable> onFailure;
  private final AtomicReference<@Nullable Failure> failure = new AtomicReference<>();

  /** Fails when the session must end, which releases a start that is waiting for a delegate. */
  private final CompletableFuture<Object> startAborted = new CompletableFuture<>();

  private volatile boolean closing;

  /** Binds the transport and creates the session, starting only its timer thread. */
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
        new ThreadedRuntime(
            config, configuredPort, transport, new ClusterAdapter(), this::selfCheck, this::caught);
    logs = runtime.logs();
    localNode = new LocalNode(runtime, config, meta, measurements);
    protocolThread = essentialThread("core", () -> runtime.loop.run(localNode.runner()));
    callbackThread = essentialThread("callbacks", localNode.callbacks());
    var messages = localNode.messages();
    watchdog =
        new Watchdog(
            runtime.loop.activity(),
            runtime.inbox::fillRatio,
            localNode.callbacks(),
            messages,
            localNode::handlerStates,
            transport::droppedPackets,
            runtime);
    messageThread = messages == null ? null : essentialThread("messages", messages);
    runtime.deadlines.start(); // before the open channels let other threads reach this session
  }

  private Thread essentialThread(String role, Runnable body) {
    // Linked here, once, because the threads would race to link them as they start.
    BooleanSupplier isClosing = this::isClosing;
    Consumer<Throwable> fail = this::fail;
    Consumer<Error> caught = this::caught;
    Runnable watched = () -> Guard.watch(body, caught);
    return Guard.newDaemonThread(
        localNode.config().name(), role, () -> Guard.runEssential(watched, isClosing, fail));
  }

  private void caught(Error error) {
    localNode.caught(error);
  }

  /**
   * Marks the session as failed. The shutdown runs on a new thread, because it waits for the others
   * and because the application may restart the node from its callback.
   */
  @Override
  public void fail(Throwable cause) {
    if (closing || !failure.compareAndSet(null, new Failure(cause, Instant.now()))) {
      return;
    }
    closing = true;
    Guard.fail(startAborted, new IllegalStateException("the node stopped unexpectedly", cause));
    var name = localNode.config().name();
    var text = "Node " + name + " stopped unexpectedly and is no longer a member";
    Guard.run(() -> logs.state().log(Level.ERROR, text, cause), e -> {});
    Guard.repeat(
        () -> {
          threads
              .newThread("memberlist-" + name + "-end", () -> onFailure.accept(this, cause))
              .start();
          return false;
        },
        e -> {}); // retried, because the system may be out of threads for a while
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
    var problems = new ArrayList<>(watchdog.problems(runtime.nanoTime()));
    problems.addAll(localNode.problems());
    return problems;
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
      protocolThread.start();
      callbackThread.start();
      if (messageThread != null) {
        messageThread.start();
      }
      var started = localNode.start();
      Futures.await(CompletableFuture.anyOf(started, startAborted), "start");
      transport.start(packetListener(), new StreamAcceptor(localNode, runtime));
      InitialAddress.logStart(localNode.config(), runtime.advertisedAddress(), logs);
    } catch (RuntimeException | Error e) {
      shutdown();
      throw e;
    }
  }

  /** Checks the node's health, and returns whether the check has to be repeated. */
  private boolean selfCheck() {
    boolean workIsDue = localNode.checkPulses();
    logs.members().flush();
    watchdog.pollDroppedPackets();
    watchdog.logNewProblems();
    runtime.scheduleAddressCheck();
    boolean reported = AsyncLog.tryReportShortage();
    return workIsDue || !reported || !watchdog.isIdle() || runtime.addressMonitor.needsPolling();
  }

  @Override
  public void abortStart(RuntimeException cause) {
    Guard.fail(startAborted, cause);
  }

  private PacketListener packetListener() {
    return new PacketListener() {
      @Override
      public void onPacket(
          byte[] buffer, int offset, int length, InetSocketAddress from, long receivedNanos) {
        runtime.selfChecks.onPacket(receivedNanos);
        if (watchdog.isProtocolStalled(receivedNanos)) {
          runtime.selfChecks.checkNow();
        }
        try {
          localNode.receive(buffer, offset, length, Addresses.of(from), receivedNanos);
        } catch (Error e) { // The transport's thread is not watched.
          caught(e);
          throw e;
        }
        if (AsyncLog.hasUnreportedShortage()) {
          runtime.selfChecks.checkSoon(); // A quiet node would not check itself otherwise.
        }
      }

      @Override
      public void onFailure(Throwable cause) {
        fail(cause);
      }
    };
  }

  /** Lets the address check see the members, and announce a new address. */
  private final class ClusterAdapter implements AddressMonitor.Cluster {
    @Override
    public boolean isAlone() {
      return localNode.runner().view().othersAlive() == 0;
    }

    @Override
    public List<InetAddress> peerAddresses() {
      return localNode.runner().view().allNodes().stream()
          .filter(node -> !node.name().equals(localNode.config().name()))
          .sorted(Comparator.comparing(Node::state))
          .map(node -> node.address().getAddress())
          .toList();
    }

    @Override
    public boolean hasOnlyLoopbackSeeds() {
      return localNode.hasOnlyLoopbackSeeds();
    }

    @Override
    public void moveTo(AdvertisedAddress to) {
      var address = new NodeAddress(to.ip(), to.port());
      var meta = Operations.nodeMeta(localNode.config());
      var runner = localNode.runner();
      CompletableFuture<Void> leftOldAddress =
          runner.startCommand((protocol, done, now) ->
              protocol.moveTo(address, meta, () -> runner.completeAfterPublish(done), now));
      try {
        Futures.await(leftOldAddress, ADDRESS_CHANGE_TIMEOUT.toNanos(), "a change of the address");
      } catch (TimeoutException _) {
        logs.state().log(Level.DEBUG, "Some members may not know of the address change yet");
      } finally {
        runner.submit((protocol, now) -> protocol.finishMove(meta, now));
      }
    }
  }

  @Override
  public boolean ownsCurrentThread() {
    var current = Thread.currentThread();
    return current == protocolThread
        || current == callbackThread
        || current == messageThread
        || runtime.streams.isCurrentThread();
  }

  /**
   * Stops the transport and the streams, then waits for the protocol thread, and last delivers the
   * remaining events and messages. The inbox is closed before all that, so that no stream waits for
   * the protocol.
   */
  @Override
  public void shutdown() {
    closing = true;
    runtime.streams.markClosed();
    localNode.close();
    runtime.inbox.close();
    try {
      transport.shutdown();
    } catch (Throwable e) {
      logs.transport().log(Level.ERROR, "The transport did not shut down: " + e);
    }
    runtime.streams.close(STREAMS_STOP_TIMEOUT);
    stopThread(protocolThread, PROTOCOL_STOP_TIMEOUT, () -> {});
    localNode.callbacks().close();
    var messages = localNode.messages();
    if (messages != null) {
      messages.close();
    }
    stopDeliveryThreads(messages);
    runtime.deadlines.close();
    localNode.measurements().clearGauges();
    logs.members().flush();
    var name = localNode.config().name();
    logs.state()
        .logUnlimited(
            Level.INFO, "Node " + name + " stopped", Map.of("node", name, "state", "stopped"));
  }

  private void stopDeliveryThreads(@Nullable DeliveryQueue messages) {
    long deadline = runtime.nanoTime() + DELIVERY_STOP_TIMEOUT.toNanos();
    stopThread(callbackThread, DELIVERY_STOP_TIMEOUT, localNode.callbacks()::discard);
    if (messages != null && messageThread != null) {
      var remaining = Duration.ofNanos(Math.max(1_000_000, deadline - runtime.nanoTime()));
      stopThread(messageThread, remaining, messages::discard);
    }
  }

  /**
   * Waits for the thread, and interrupts it after the timeout.
   *
   * @param discard empties the thread's queue first, so that it starts nothing new after the
   *     interrupt
   */
  private static void stopThread(Thread thread, Duration timeout, Runnable discard) {
    if (thread != Thread.currentThread() && !Guard.joinUninterruptibly(thread, timeout)) {
      discard.run();
      thread.interrupt();
    }
  }
}
