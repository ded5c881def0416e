package io.memberlist.internal.node;

import io.memberlist.NameTakenException;
import io.memberlist.ProbeTrace;
import io.memberlist.internal.core.MemberEvent;
import io.memberlist.internal.core.Output;
import io.memberlist.internal.core.Output.SendResult;
import io.memberlist.internal.core.Output.StreamResult;
import io.memberlist.internal.core.Protocol;
import io.memberlist.internal.guard.Guard;
import io.memberlist.internal.log.LogEvent;
import io.memberlist.internal.log.LogEvent.Level;
import io.memberlist.internal.log.LogText;
import io.memberlist.internal.log.Logs;
import io.memberlist.internal.wire.NodeAddress;
import io.memberlist.internal.wire.Ping;
import io.memberlist.metrics.Metric;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Carries out what the protocol decides. Packets are sent at once, streams run on workers, and
 * events are queued after the new state has been published.
 */
final class ProtocolOutput implements Output {

  private final LocalNode localNode;
  private final NodeRuntime runtime;
  private final ProtocolRunner runner;
  private final Measurements measurements;
  private final Logs logs;
  private final StreamFailureLog failures;

  ProtocolOutput(LocalNode localNode) {
    this.localNode = localNode;
    runtime = localNode.runtime;
    runner = localNode.runner;
    measurements = localNode.measurements;
    logs = runtime.logs();
    failures = new StreamFailureLog(runtime, runner);
  }

  @Override
  public SendResult send(
      NodeAddress to, String toName, List<byte[]> messages, boolean crc, Metric kind) {
    try {
      localNode.sender.send(to, toName, messages, crc, kind);
      return SendResult.SENT;
    } catch (Throwable e) {
      boolean ioError = e instanceof IOException;
      if (ioError && runtime.isClosed()) {
        return SendResult.SENT; // the shutdown has closed the socket, and needs no answer
      }
      var reason = ioError ? LogText.of(e) : e.toString();
      logs.transport().log(Level.ERROR, "Could not send a packet to " + to + ": " + reason);
      return ioError && !(e instanceof PacketTooLargeException)
          ? SendResult.REMOTE_FAILURE
          : SendResult.LOCAL_FAILURE;
    }
  }

  @Override
  public void startPushPull(long streamId, NodeAddress peer, String peerName) {
    var to = Addresses.target(peer, peerName);
    start(
        streamId,
        () -> {
          localNode.sender.requireName(to);
          return asSuccess(localNode.client.pushPull(to));
        },
        e -> failures.pushPull(to, e));
  }

  @Override
  public void startRejoin(long streamId, @Nullable NodeAddress lost, String lostName) {
    var address = lost == null ? null : Addresses.target(lost, lostName);
    start(streamId, () -> asSuccess(localNode.rejoiner.rejoin(address)), e -> {});
  }

  @Override
  public void rejoinIfListedBy(NodeAddress peer) {
    var to = Addresses.target(peer, "");
    var unused =
        Async.call(() -> Async.runOnWorker(runtime, () -> localNode.rejoiner.rejoinIfListedBy(to)));
  }

  @Override
  public void startStreamPing(
      long streamId, NodeAddress peer, String peerName, Ping ping, long deadline) {
    var to = Addresses.target(peer, peerName);
    start(
        streamId,
        () -> {
          localNode.sender.requireName(to);
          return asSuccess(localNode.client.ping(to, ping, deadline));
        },
        e -> failures.ping(to, e));
  }

  @Override
  public Runnable openStandingConnection(
      long streamId, NodeAddress peer, String peerName, Ping ping, long deadline) {
    var to = Addresses.target(peer, peerName);
    var stop = new CompletableFuture<@Nullable Void>();
    start(
        streamId,
        () -> {
          localNode.sender.requireName(to);
          return localNode.client.openStandingConnection(to, ping, deadline, stop);
        },
        e ->
            logs.probe()
                .log(Level.DEBUG, "Standing connection to " + to + " ended: " + e.reason()));
    return () -> stop.complete(null);
  }

  private static CompletableFuture<StreamResult> asSuccess(CompletableFuture<?> stream) {
    return stream.thenApply(done -> StreamResult.SUCCESS);
  }

  private void start(
      long streamId,
      Callable<CompletableFuture<StreamResult>> operation,
      Consumer<StreamFailedException> onFailure) {
    var task = new StreamTask(streamId, operation, onFailure);
    try {
      runtime.execute(task);
    } catch (RejectedExecutionException | OutOfMemoryError _) {
      runner.afterPublish(
          task); // reports the failure once the protocol's current call has returned
    }
  }

  /**
   * Runs a stream on a worker. It doubles as the protocol task that reports the stream's end, so
   * that reporting needs no allocation when memory is short.
   */
  private final class StreamTask implements Runnable, ProtocolTask {
    private final long id;
    private final Callable<CompletableFuture<StreamResult>> operation;
    private final Consumer<StreamFailedException> onFailure;
    private volatile StreamResult result = StreamResult.FAILURE;

    private StreamTask(
        long id,
        Callable<CompletableFuture<StreamResult>> operation,
        Consumer<StreamFailedException> onFailure) {
      this.id = id;
      this.operation = operation;
      this.onFailure = onFailure;
    }

    @Override
    public void run() {
      try {
        Async.call(operation).whenComplete(this::complete);
      } catch (Throwable e) {
        complete(StreamResult.FAILURE, e);
      }
    }

    private void complete(StreamResult outcome, @Nullable Throwable e) {
      Guard.run(
          () -> result = e == null ? outcome : resultOf(e), ProtocolOutput.this::logUnexpected);
      Guard.repeat(this::announceEnd, ProtocolOutput.this::logUnexpected);
    }

    private StreamResult resultOf(Throwable e) {
      if (Async.unwrap(e) instanceof StreamFailedException failure) {
        onFailure.accept(failure);
        return failure.result();
      }
      logUnexpected(Async.unwrap(e));
      return StreamResult.FAILURE;
    }

    private boolean announceEnd() {
      runner.submit(this);
      return false;
    }

    @Override
    public void run(Protocol protocol, long now) {
      protocol.onStreamEnded(id, result, now);
    }
  }

  private void logUnexpected(Throwable e) {
    if (!runtime.isClosed()) {
      logs.pushPull().log(Level.ERROR, "Push/pull failed: " + e);
    }
  }

  @Override
  public void ackMissed() {
    runtime.scheduleAddressCheck();
  }

  @Override
  public void probeAnswered() {
    localNode.reachability.onProbeAnswered();
  }

  @Override
  public void pinged(Ping ping) {
    localNode.reachability.onPing(ping);
  }

  @Override
  public void nameTaken(NodeAddress holder) {
    var address = Addresses.target(holder, "").socketAddress();
    localNode.nameTaken.complete(new NameTakenException(localNode.config().name(), address));
  }

  @Override
  public void outOfTouch() {
    runner.afterPublish((protocol, now) -> localNode.channels.outOfTouch());
  }

  @Override
  public void backInTouch(long silentNanos) {
    runner.afterPublish((protocol, now) -> localNode.channels.backInTouch(silentNanos));
  }

  @Override
  public boolean hasPingDelegate() {
    return localNode.config().ping() != null;
  }

  @Override
  public void event(MemberEvent event) {
    runner.afterPublish((protocol, now) -> {
      runtime.onEvent(event);
      if (event instanceof MemberEvent.Change change && change.kind() != MemberEvent.Kind.REAP) {
        localNode.channels.memberChanged(change.node());
      }
      localNode.callbacks.add(event);
      localNode.rejoiner.onEvent(event);
    });
  }

  @Override
  public void count(Metric metric, long delta) {
    measurements.count(metric, delta);
  }

  @Override
  public void gauge(Metric metric, long value) {
    measurements.gauge(metric, value);
  }

  @Override
  public void sample(Metric metric, long value) {
    measurements.sample(metric, value);
  }

  @Override
  public boolean tracesProbes() {
    return measurements.hasObserver();
  }

  @Override
  public void probed(ProbeTrace trace) {
    measurements.probed(trace);
  }

  @Override
  public void log(LogEvent event) {
    logs.write(event);
    runtime.scheduleSelfCheck(); // the check also logs the summary of suppressed lines
  }
}
