package io.memberlist.internal.node;

import io.memberlist.Config;
import io.memberlist.NoPingResponseException;
import io.memberlist.Node;
import io.memberlist.NodeMetadataException;
import io.memberlist.TransportException;
import io.memberlist.VetoException;
import io.memberlist.internal.core.Output.SendResult;
import io.memberlist.internal.core.Protocol;
import io.memberlist.internal.core.Protocol.PingCallback;
import io.memberlist.internal.log.LogText;
import io.memberlist.internal.net.IpAddress;
import io.memberlist.internal.table.PeerAddress;
import io.memberlist.internal.wire.MessageType;
import io.memberlist.internal.wire.NodeAddress;
import io.memberlist.metrics.Metric;
import io.memberlist.transport.Address;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The operations of a running node, in asynchronous form. {@link DefaultMemberlist} blocks on them,
 * and the simulator calls them directly. A future fails with the exception that the application
 * should see.
 */
public final class Operations {

  static final int META_LIMIT = 512;
  private static final int CRC_VERSION = 5;

  private final LocalNode localNode;
  private final NodeRuntime runtime;
  private final ProtocolRunner runner;
  private final PacketSender sender;

  /** Numbers the calls of {@link #updateNode()}, before each reads the delegate's metadata. */
  private final AtomicLong updates = new AtomicLong();

  /** The highest number of a call that was announced. Only the protocol thread uses it. */
  private long latestUpdate;

  Operations(LocalNode localNode) {
    this.localNode = localNode;
    runtime = localNode.runtime;
    runner = localNode.runner;
    sender = localNode.sender;
  }

  /** Returns a copy of the delegate's metadata, or null if there is none. */
  public static byte @Nullable [] nodeMeta(Config config) {
    var delegate = config.delegate();
    var meta = delegate == null ? null : delegate.nodeMeta(META_LIMIT);
    if (meta != null && meta.length > META_LIMIT) {
      throw new NodeMetadataException(meta.length, META_LIMIT);
    }
    return meta == null || meta.length == 0 ? null : meta.clone();
  }

  /**
   * Starts a join. A node that has left first announces itself again. If no seed is reached, the
   * result says so.
   */
  public Joiner.Join join(Collection<String> seeds, Duration limit) {
    var entries = List.copyOf(seeds);
    return localNode.joiner.join(
        entries,
        limit,
        () ->
            entries.isEmpty()
                ? CompletableFuture.completedFuture(null)
                : hasLeft("join").thenCompose(this::reannounceIfLeft));
  }

  /**
   * Asks the protocol thread instead of the published view, because a leave may still be queued.
   */
  private CompletableFuture<Boolean> hasLeft(String operationName) {
    return runtime.resumeOnWorker(
        runner.call((protocol, now) -> protocol.hasLeft()), operationName);
  }

  private CompletableFuture<Void> reannounceIfLeft(boolean left) {
    if (!left) {
      return CompletableFuture.completedFuture(null);
    }
    var meta = nodeMeta(localNode.config());
    return runner
        .call((protocol, now) -> protocol.reannounce(meta, now))
        .thenAccept(announced -> {
          if (!announced) {
            throw new VetoException(
                "the alive delegate refused this node, so it could not be announced again");
          }
        });
  }

  /** Leaves the cluster. The future completes when the leave has been gossiped. */
  public CompletableFuture<Void> leave() {
    return runner.startCommand(
        (protocol, done, now) -> protocol.leave(() -> runner.completeAfterPublish(done), now));
  }

  /** Announces the delegate's metadata. The future completes when it has been gossiped. */
  public CompletableFuture<Void> updateNode() {
    return hasLeft("updateNode")
        .thenCompose(left -> {
          if (left) {
            throw new IllegalStateException(
                "node \"" + localNode.config().name() + "\" has left; join announces it again");
          }
          long update = updates.incrementAndGet();
          var meta = nodeMeta(localNode.config());
          return runner.startCommand((protocol, done, now) -> {
            // If a later call has overtaken this one, repeat the current metadata. That
            // call has read this one's change too.
            var newest = update > latestUpdate ? meta : protocol.localMeta();
            updateNode(protocol, newest, done, now);
            latestUpdate = Math.max(update, latestUpdate);
          });
        });
  }

  private void updateNode(
      Protocol protocol, byte @Nullable [] meta, CompletableFuture<Void> done, long now) {
    if (!protocol.updateNode(meta, () -> runner.completeAfterPublish(done), now)) {
      throw new VetoException("the alive delegate refused the new metadata");
    }
  }

  /** Pings a node, and returns the round-trip time. */
  public CompletableFuture<Duration> ping(String nodeName, InetSocketAddress address) {
    var to = new Address(resolve(address), nodeName.isEmpty() ? null : nodeName);
    sender.requireName(to);
    NodeAddress target = Addresses.of(to.socketAddress());
    return runner.startCommand((protocol, done, now) ->
        protocol.ping(
            nodeName,
            target,
            new PingCallback() {
              @Override
              public void answered(long rttNanos) {
                runner.completeAfterPublish(done, Duration.ofNanos(rttNanos));
              }

              @Override
              public void failed(SendResult sent) {
                var failure =
                    sent == SendResult.SENT
                        ? new NoPingResponseException(nodeName, localNode.config().probeTimeout())
                        : new TransportException("could not send a ping to " + to, to, null);
                runner.afterPublish((protocol, at) -> done.completeExceptionally(failure));
              }
            },
            now));
  }

  /** Performs a push/pull with a random member. */
  public CompletableFuture<Void> sync() {
    return runtime
        .resumeOnWorker(
            runner.call((protocol, now) -> Optional.ofNullable(protocol.randomPeer())), "sync")
        .thenCompose(peer ->
            sync(
                peer.orElseThrow(() ->
                    new IllegalStateException(
                        "there is no other alive member to exchange state with"))));
  }

  /** Performs a push/pull with the given peer. */
  public CompletableFuture<Void> sync(PeerAddress peer) {
    var to = Addresses.target(peer.address(), peer.name());
    return runStream(to, "sync", () -> localNode.client.pushPull(to));
  }

  /**
   * Removes the record of a node that is dead or has left. The result is false if there is none.
   */
  public CompletableFuture<Boolean> forget(String name) {
    return runner
        .call((protocol, now) -> protocol.forget(name, now))
        .thenApply(outcome -> {
          if (outcome == Protocol.ForgetResult.REFUSED) {
            throw new IllegalStateException(
                "node \"" + name + "\" is alive or suspect and cannot be forgotten");
          }
          return outcome == Protocol.ForgetResult.DONE;
        });
  }

  /** Sends a message as one packet to a node whose highest protocol version is known. */
  public void sendBestEffort(PeerAddress to, int maxVersion, byte[] message) {
    send(Addresses.target(to.address(), to.name()), message, maxVersion >= CRC_VERSION);
  }

  /** Sends a message as one packet to an address, which need not be a member's. */
  public void sendToAddress(Address to, byte[] message) {
    var address = new Address(resolve(to.socketAddress()), to.nodeName());
    send(address, message, mayUnderstandCrc(address));
  }

  static boolean understandsCrc(Node node) {
    return node.versions().max() >= CRC_VERSION;
  }

  /** Guesses the receiver's version from a member named after its IP address, if there is one. */
  private boolean mayUnderstandCrc(Address to) {
    var host = IpAddress.text(to.socketAddress().getAddress());
    return runner.view().node(host).map(Operations::understandsCrc).orElse(false);
  }

  private void send(Address to, byte[] message, boolean crc) {
    var packet = new byte[message.length + 1];
    packet[0] = MessageType.USER;
    System.arraycopy(message, 0, packet, 1, message.length);
    try {
      sender.send(to, List.of(packet), crc, Metric.MESSAGES_SENT_APPLICATION);
    } catch (IOException e) {
      throw new TransportException(
          "could not send " + message.length + " bytes to " + to + ": " + LogText.of(e), to, e);
    }
  }

  /** Resolves a host name that the application passed in. */
  private static InetSocketAddress resolve(InetSocketAddress address) {
    if (!address.isUnresolved()) {
      return address;
    }
    var resolved = new InetSocketAddress(address.getHostString(), address.getPort());
    if (resolved.isUnresolved()) {
      throw new TransportException(
          "unknown host " + address.getHostString(), new Address(address, null), null);
    }
    return resolved;
  }

  /** Sends a message over a stream. The future completes when the message has been written. */
  public CompletableFuture<Void> sendReliable(PeerAddress to, byte[] message) {
    var address = Addresses.target(to.address(), to.name());
    sender.requireName(address);
    var copy = message.clone();
    return runStream(
        address, "sendReliable", () -> localNode.client.sendUserMessage(address, copy));
  }

  /**
   * Runs a stream on a worker, so that an interrupt of the caller cannot close its socket half-way.
   */
  private CompletableFuture<Void> runStream(
      Address to, String operationName, Callable<CompletableFuture<Void>> operation) {
    try {
      return Async.mapFailure(
          Async.runOnWorker(runtime, operation),
          e -> e instanceof StreamFailedException failure ? failure.apiException() : e);
    } catch (RejectedExecutionException e) {
      throw runtime.isClosed()
          ? new IllegalStateException("the node was shut down", e)
          : new TransportException(
              operationName + " to " + to + " failed: " + LogText.of(e), to, e);
    }
  }
}
