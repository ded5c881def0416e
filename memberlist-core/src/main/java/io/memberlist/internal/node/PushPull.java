package io.memberlist.internal.node;

import io.memberlist.Delegate;
import io.memberlist.MergeDelegate;
import io.memberlist.NameTakenException;
import io.memberlist.internal.core.Protocol;
import io.memberlist.internal.guard.Guard;
import io.memberlist.internal.net.IpAddress;
import io.memberlist.internal.table.PushPullChecks;
import io.memberlist.internal.table.PushPullChecks.StateComparison;
import io.memberlist.internal.wire.NodeAddress;
import io.memberlist.internal.wire.RemoteState;
import io.memberlist.metrics.Metric;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Both halves of a push/pull: what is sent of the own state, and what is made of a peer's. */
final class PushPull {

  private static final String MERGING = "merging a peer's state";

  private final LocalNode localNode;
  private final NodeRuntime runtime;
  private final ProtocolRunner runner;
  private final @Nullable Delegate delegate;
  private final @Nullable MergeDelegate mergeDelegate;

  PushPull(LocalNode localNode) {
    this.localNode = localNode;
    runtime = localNode.runtime;
    runner = localNode.runner;
    delegate = localNode.config().delegate();
    mergeDelegate = localNode.config().merge();
  }

  /** The own state as it goes on the wire. */
  byte[] encodeLocal(boolean join) {
    var records = runner.view().records();
    byte[] userState = delegate == null ? null : delegate.localState(join);
    Guard.restoreInterrupt(false);
    var bytes =
        localNode.codec.encodePushPull(
            join, records, userState == null || userState.length == 0 ? null : userState);
    localNode.measurements.gauge(Metric.SIZE_LOCAL, bytes.length);
    return bytes;
  }

  /**
   * Takes over what a peer sent that asked for the push/pull, or was asked for a regular one; ends
   * when the published view has it.
   */
  CompletableFuture<Boolean> merge(RemoteState received, boolean join) {
    return Async.call(
        () -> {
          var remote = accepted(received, join);
          return join
              ? join(remote, false)
                  .thenApply(namesake -> namesake.isPresent() || takeUserState(remote, true))
              : runtime
                  .resumeOnWorker(
                      runner.call((protocol, now) -> merged(protocol, remote, now)), MERGING)
                  .thenApply(done -> takeUserState(remote, false));
        });
  }

  private static boolean merged(Protocol protocol, RemoteState remote, long now) {
    protocol.merge(remote, now);
    return true;
  }

  /** As {@link #merge}, for the answer to a join of this node; fails if its name is taken. */
  CompletableFuture<StateComparison> join(RemoteState received) {
    return Async.call(
        () -> {
          var remote = accepted(received, true);
          var view = runner.view();
          return join(remote, true)
              .thenApply(
                  namesake -> {
                    if (namesake.isPresent()) {
                      throw nameTaken(view.local().name(), namesake.get());
                    }
                    takeUserState(remote, true);
                    return PushPullChecks.compare(view, remote);
                  });
        });
  }

  /** Who else has the own name, if anybody. */
  private CompletableFuture<Optional<NodeAddress>> join(RemoteState remote, boolean own) {
    CompletableFuture<Optional<NodeAddress>> decided =
        runner.startCommand(
            (protocol, done, now) ->
                protocol.join(
                    remote,
                    own,
                    taken -> runner.completeAfterPublish(done, Optional.ofNullable(taken)),
                    now));
    return runtime.resumeOnWorker(decided, MERGING);
  }

  private static StreamFailedException nameTaken(String name, NodeAddress holder) {
    var address = IpAddress.socketAddress(holder.ip(), holder.port());
    return new StreamFailedException(
        "the name " + name + " is taken by " + holder, new NameTakenException(name, address), true);
  }

  /** What a peer sent, if its versions fit and the merge delegate does not object. */
  private RemoteState accepted(RemoteState received, boolean join) {
    var remote = PushPullChecks.sanitize(received, localNode.config());
    var mismatch = PushPullChecks.verifyVersions(runner.view(), remote);
    if (mismatch != null) {
      throw new StreamFailedException("incompatible protocol version", mismatch, true);
    }
    if (join && mergeDelegate != null) {
      try {
        mergeDelegate.notifyMerge(
            PushPullChecks.toNodes(remote, runtime.instant(runtime.nanoTime())));
      } catch (Throwable e) {
        throw StreamFailedException.vetoed(e);
      } finally {
        Guard.restoreInterrupt(false);
      }
    }
    return remote;
  }

  private boolean takeUserState(RemoteState remote, boolean join) {
    var userState = remote.userState();
    if (userState != null && userState.length > 0 && delegate != null) {
      delegate.mergeRemoteState(userState, join);
      Guard.restoreInterrupt(false);
    }
    return true;
  }
}
