package io.memberlist.internal.node;

import io.memberlist.Config;
import io.memberlist.NoPingResponseException;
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
import org.jspecify.annotations.Nullable;

/**
 * What applications ask of a running node. Whatever takes time is under way when the method
 * returns; the future fails with what the application is to be told.
 */
public final class Operations {

  static final int META_LIMIT = 512;
  private static final int CRC_VERSION = 5;

  private final LocalNode localNode;
  private final NodeRuntime runtime;
  private final ProtocolRunner runner;
  private final PacketSender sender;

  Operations(LocalNode localNode) {
    this.localNode = localNode;
    runtime = localNode.runtime;
    runner = localNode.runner;
    sender = localNode.sender;
  }

  /** The delegate's metadata, null for none. */
  public static byte @Nullable [] nodeMeta(Config config) {
    var delegate = config.delegate();
    var meta = delegate == null ? null : delegate.nodeMeta(META_LIMIT);
    if (meta != null && meta.length > META_LIMIT) {
      throw new NodeMetadataException(meta.length, META_LIMIT);
    }
    return meta == null || meta.length == 0 ? null : meta.clone();
  }

  /** Joins; who has left is announced anew first. The result says so if nobody was reached. */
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

  /** Asks the core, since a leave may be on its way to it. */
  private CompletableFuture<Boolean> hasLeft(String operationName) {
    return runtime.resumeOnWorker(runner.call((protocol, now) -> protocol.hasLeft()), operationName);
  }

  private CompletableFuture<Void> reannounceIfLeft(boolean left) {
    if (!left) {
      return CompletableFuture.completedFuture(null);
    }
    var meta = nodeMeta(localNode.config());
    return runner
        .call((protocol, now) -> protocol.reannounce(meta, now))
        .thenAccept(
            announced -> {
              if (!announced) {
                throw new VetoException(
                    "the alive delegate refused this node, so it could not be announced again");
              }
            });
  }

  /** Says goodbye; ends when that is spread. */
  public CompletableFuture<Void> leave() {
    return runner.startCommand(
        (protocol, done, now) -> protocol.leave(() -> runner.completeAfterPublish(done), now));
  }

  /** Announces the delegate's metadata; ends when they are spread. */
  public CompletableFuture<Void> updateNode() {
    return hasLeft("updateNode")
        .thenCompose(
            left -> {
              if (left) {
                throw new IllegalStateException(
                    "node \"" + localNode.config().name() + "\" has left; join announces it again");
              }
              var meta = nodeMeta(localNode.config());
              return runner.startCommand(
                  (protocol, done, now) -> updateNode(protocol, meta, done, now));
            });
  }

  private void updateNode(
      Protocol protocol, byte @Nullable [] meta, CompletableFuture<Void> done, long now) {
    if (!protocol.updateNode(meta, () -> runner.completeAfterPublish(done), now)) {
      throw new VetoException("the alive delegate refused the new metadata");
    }
  }

  /** Measures the time to another node. */
  public CompletableFuture<Duration> ping(String nodeName, InetSocketAddress address) {
    var to = new Address(resolve(address), nodeName.isEmpty() ? null : nodeName);
    sender.requireName(to);
    NodeAddress target = Addresses.of(to.socketAddress());
    return runner.startCommand(
        (protocol, done, now) ->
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
                            ? new NoPingResponseException(
                                nodeName, localNode.config().probeTimeout())
                            : new TransportException("could not send a ping to " + to, to, null);
                    runner.afterPublish((protocol, at) -> done.completeExceptionally(failure));
                  }
                },
                now));
  }

  /** Holds a push/pull with a random member. */
  public CompletableFuture<Void> sync() {
    return runtime
        .resumeOnWorker(
            runner.call((protocol, now) -> Optional.ofNullable(protocol.randomPeer())), "sync")
        .thenCompose(
            peer ->
                sync(
                    peer.orElseThrow(
                        () ->
                            new IllegalStateException(
                                "there is no other alive member to exchange state with"))));
  }

  /** Holds a push/pull with a peer. */
  public CompletableFuture<Void> sync(PeerAddress peer) {
    var to = Addresses.target(peer.address(), peer.name());
    return runStream(to, "sync", () -> localNode.client.pushPull(to));
  }

  /** Drops the record of a dead or left node; false if there is none. */
  public CompletableFuture<Boolean> forget(String name) {
    return runner
        .call((protocol, now) -> protocol.forget(name, now))
        .thenApply(
            outcome -> {
              if (outcome == Protocol.ForgetResult.REFUSED) {
                throw new IllegalStateException(
                    "node \"" + name + "\" is alive or suspect and cannot be forgotten");
              }
              return outcome == Protocol.ForgetResult.DONE;
            });
  }

  /** Sends a message as one packet to a node that speaks the protocol up to a version. */
  public void sendBestEffort(PeerAddress to, int maxVersion, byte[] message) {
    send(Addresses.target(to.address(), to.name()), message, maxVersion >= CRC_VERSION);
  }

  /** Sends a message as one packet to whoever is there. */
  public void sendToAddress(Address to, byte[] message) {
    var address = new Address(resolve(to.socketAddress()), to.nodeName());
    send(address, message, understandsCrc(address));
  }

  /** Only an address is known, so the version comes from a member named after that IP, if any. */
  private boolean understandsCrc(Address to) {
    var host = IpAddress.text(to.socketAddress().getAddress());
    return runner.view().node(host).map(node -> node.versions().max() >= CRC_VERSION).orElse(false);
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

  /** Sends a message over a stream; ends when it was handed over. */
  public CompletableFuture<Void> sendReliable(PeerAddress to, byte[] message) {
    var address = Addresses.target(to.address(), to.name());
    sender.requireName(address);
    var copy = message.clone();
    return runStream(address, "sendReliable", () -> localNode.client.sendUserMessage(address, copy));
  }

  /**
   * Streams have their own threads, if there are any, so that an interrupt of the caller cannot
   * close a socket half-way.
   */
  private CompletableFuture<Void> runStream(
      Address to, String operationName, Callable<CompletableFuture<Void>> operation) {
    try {
      return Async.mapFailure(
          Async.runOnWorker(runtime, operation),
          e -> e instanceof StreamFailedException failure ? failure.typed() : e);
    } catch (RejectedExecutionException e) {
      throw runtime.isClosed()
          ? new IllegalStateException("the node was shut down", e)
          : new TransportException(operationName + " to " + to + " failed: " + LogText.of(e), to, e);
    }
  }
}
