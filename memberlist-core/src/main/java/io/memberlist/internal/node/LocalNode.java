package io.memberlist.internal.node;

import io.memberlist.Config;
import io.memberlist.QueueSizes;
import io.memberlist.VetoException;
import io.memberlist.internal.codec.CodecSettings;
import io.memberlist.internal.codec.StreamCodec;
import io.memberlist.internal.core.Protocol;
import io.memberlist.internal.log.LogEvent.Level;
import io.memberlist.internal.wire.NodeAddress;
import io.memberlist.metrics.Metric;
import io.memberlist.transport.Address;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * One life of a node, complete but for threads and sockets: the core, both sides of streams, joins,
 * what is asked of the application and told to it. A {@link NodeRuntime} runs it. Its parts reach
 * each other through this object.
 */
public final class LocalNode {

  private static final long MESSAGE_QUEUE_BYTES = 64L * 1024 * 1024;

  final NodeRuntime runtime;
  final Measurements measurements;
  final ProtocolRunner runner;
  final CallbackQueue callbacks;
  final @Nullable MessageQueue messages;
  final StreamCodec codec;
  final PushPull pushPull;
  final StreamClient client;
  final PacketSender sender;
  final KnownSeeds seeds;
  final Joiner joiner;
  final NameCheck nameCheck;
  final Rejoiner rejoiner;
  private final PacketReceiver receiver;
  private final StreamServer server;
  private final GuardedHooks hooks;
  private final Operations operations;
  private final AtomicBoolean wakeQueued = new AtomicBoolean();
  private volatile Config config;
  private volatile CodecSettings settings;

  /**
   * Wires everything; nothing happens yet.
   *
   * @param meta the delegate's metadata, see {@link Operations#nodeMeta}
   */
  public LocalNode(
      NodeRuntime runtime, Config config, byte @Nullable [] meta, Measurements measurements) {
    this.runtime = runtime;
    this.config = config;
    this.measurements = measurements;
    settings = CodecSettings.of(config);
    runner = new ProtocolRunner(runtime, measurements);
    callbacks = new CallbackQueue(runtime, config, measurements);
    var delegate = config.delegate();
    messages =
        delegate == null
            ? null
            : new MessageQueue(
                runtime, delegate, config.handoffQueueDepth(), MESSAGE_QUEUE_BYTES, measurements);
    codec = new StreamCodec(this::settings, runtime.nonces(), this::onFrameSize);
    pushPull = new PushPull(this);
    client = new StreamClient(this);
    server = new StreamServer(this);
    sender = new PacketSender(this);
    receiver = new PacketReceiver(this);
    seeds = new KnownSeeds(runtime.resolver(), runtime.seedPort());
    joiner = new Joiner(this);
    nameCheck = new NameCheck(this);
    rejoiner = new Rejoiner(this);
    hooks = new GuardedHooks(this);
    operations = new Operations(this);
    var advertised = runtime.advertisedAddress();
    runner.setProtocol(
        new Protocol(
            config,
            runtime.protocolOptions(),
            new NodeAddress(advertised.ip(), advertised.port()),
            meta,
            new ProtocolOutput(this),
            hooks,
            runtime.random()));
  }

  /** Before an encrypted frame is read. */
  private void onFrameSize(long size) {
    measurements.sample(Metric.SIZE_REMOTE, size);
    if (size > StreamCodec.LARGE_FRAME) {
      var text =
          "An encrypted message of " + size + " bytes is arriving; above 20 MiB it is refused";
      runtime.logs().transport().log(Level.WARN, text);
    }
  }

  CodecSettings settings() {
    return settings;
  }

  /** Whether an address is the own one. */
  boolean isLocalAddress(Address address) {
    return Addresses.isLocal(address, runtime.advertisedAddress(), config);
  }

  /** The first use of a cipher takes its time, so it is not left to the first packet. */
  public void warmUp() {
    receiver.warmUp(sender.warmUp());
  }

  /** Announces the own node; ends when the application was told of that. */
  public CompletableFuture<Void> start() {
    return runner
        .call(Protocol::start)
        .thenCompose(
            accepted -> {
              if (!accepted) {
                throw new VetoException(
                    "this node, \"" + config.name() + "\", was refused by its own alive delegate");
              }
              return callbacks.delivered();
            })
        .thenRun(() -> hooks.onBroadcastQueued(this::wake));
  }

  /**
   * An application broadcast was queued or a seed was named, and the timer for that may be resting.
   * One wake-up at a time is enough. It does not wait, since the application may hold a lock that
   * one of its hooks needs.
   */
  void wake() {
    if (!runtime.inProtocolThread() && wakeQueued.compareAndSet(false, true)) {
      runtime.submit(
          (protocol, now) -> {
            wakeQueued.set(false);
            protocol.wake(now);
          },
          TaskPriority.UNBOUNDED,
          0);
    }
  }

  /** Nothing new is begun; joins fail. The place ends the rest. */
  public void close() {
    joiner.close();
    hooks.onBroadcastQueued(null);
  }

  /** A packet has come; the buffer belongs to the caller again afterwards. */
  public void receive(
      byte[] buffer, int offset, int length, NodeAddress source, long receivedNanos) {
    receiver.receive(buffer, offset, length, source, receivedNanos);
  }

  /** A peer has opened a stream, which is to be closed when the future ends. */
  public CompletableFuture<Void> serve(IncomingStream stream) {
    return server.serve(stream);
  }

  /** The node goes on under a name that nobody has. */
  synchronized void rename(String name) {
    config = config.toBuilder().nameUnlessTaken(name).build();
  }

  /** Switches verification of the running node. */
  synchronized void verify(boolean incoming, boolean outgoing) {
    config =
        config.toBuilder().gossipVerifyIncoming(incoming).gossipVerifyOutgoing(outgoing).build();
    settings = CodecSettings.of(config);
  }

  /** The current configuration, including changes made at run time. */
  public Config config() {
    return config;
  }

  /** The protocol. */
  public ProtocolRunner runner() {
    return runner;
  }

  /** What an application may ask. */
  public Operations operations() {
    return operations;
  }

  /** What is counted. */
  public Measurements measurements() {
    return measurements;
  }

  /** Events and the like, for the application. */
  public DeliveryQueue callbacks() {
    return callbacks;
  }

  /** Messages for the application; null if it takes none. */
  public @Nullable DeliveryQueue messages() {
    return messages;
  }

  QueueSizes queues() {
    var progress = runner.rumourProgress();
    return new QueueSizes(
        runner.queuedBroadcasts(),
        progress.sent(),
        progress.limit(),
        runtime.queuedTasks(),
        messages == null ? 0 : messages.size(),
        callbacks.size());
  }
}
