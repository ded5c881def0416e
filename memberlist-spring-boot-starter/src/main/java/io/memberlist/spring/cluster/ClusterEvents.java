package io.memberlist.spring.cluster;

import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.NodeState;
import io.memberlist.broadcast.ClusterBroadcast;
import io.memberlist.broadcast.ClusterBroadcastOptions;
import io.memberlist.broadcast.TransmitLimitedQueue;
import io.memberlist.spring.autoconfigure.NodeMessages;
import io.memberlist.spring.cluster.ClusterEventCounts.Outcome;
import io.memberlist.spring.discovery.ServiceTags;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.util.function.SingletonSupplier;

/**
 * Sends and receives this node's cluster events. Received events are delivered on the user message
 * thread; local delivery and direct sends to members use a separate thread.
 */
public final class ClusterEvents implements ClusterEventPublisher, NodeMessages, AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.cluster");

  private static final int MOST_SAID = 1000;

  private final Supplier<Memberlist> memberlist;
  private final Supplier<ClusterEventTypes> types;
  private final Supplier<List<ClusterEventCodec>> codecs;
  private final ClusterBroadcastOptions options;
  private final boolean locally;
  private final ApplicationEventPublisher publisher;
  private final ClusterEventCounts counts = new ClusterEventCounts();
  private final ClusterBroadcast broadcast;
  private final ThreadPoolExecutor background;

  /** Event names and outcomes that have already been logged. */
  private final Set<Object> said = ConcurrentHashMap.newKeySet();

  private volatile boolean replaced;

  /** Whether the node or a Delegate bean exchanges messages with this instance. */
  private volatile boolean connected;

  /**
   * Creates an instance without sending or receiving anything.
   *
   * @param memberlist the node; looked up when it is needed
   * @param types the types that may be received
   * @param codecs the first that supports a type writes it
   * @param options the broadcast limits
   * @param locally whether events published here are also delivered to local listeners
   * @param publisher publishes received events
   * @param background runs direct sends and local delivery; its queue is bounded
   */
  public ClusterEvents(
      Supplier<Memberlist> memberlist,
      ClusterEventTypes types,
      List<ClusterEventCodec> codecs,
      ClusterBroadcastOptions options,
      boolean locally,
      ApplicationEventPublisher publisher,
      ThreadPoolExecutor background) {
    this(
        memberlist,
        SingletonSupplier.of(types),
        SingletonSupplier.of(List.copyOf(codecs)),
        options,
        locally,
        publisher,
        background);
  }

  /** Like the other constructor, but looks up the types and codecs once, at the first event. */
  public ClusterEvents(
      Supplier<Memberlist> memberlist,
      Supplier<ClusterEventTypes> types,
      Supplier<List<ClusterEventCodec>> codecs,
      ClusterBroadcastOptions options,
      boolean locally,
      ApplicationEventPublisher publisher,
      ThreadPoolExecutor background) {
    this.memberlist = memberlist;
    this.types = SingletonSupplier.of(types);
    this.codecs = SingletonSupplier.of(codecs);
    this.options = options;
    this.locally = locally;
    this.publisher = publisher;
    this.background = background;
    this.broadcast = new ClusterBroadcast(options, System::nanoTime, new Members());
  }

  @Override
  public String publish(Object event) {
    var name = ClusterEventTypes.nameOf(event.getClass());
    var node = memberlist.get();
    if (node.status() == Memberlist.Status.STOPPED) {
      throw new IllegalStateException("the node is not running, so nothing can be published");
    }
    if (replaced && !connected) {
      throw new IllegalStateException(
          "a Delegate bean owns the user messages; to use cluster events, it must pass messages to"
              + " ClusterEvents.handle and call ClusterEvents.getBroadcasts");
    }
    if (!connected && said.add(Outcome.UNSENT)) {
      log.warn(
          "Cluster events are not being sent because the Config or Memberlist bean has its own"
              + " Delegate. That Delegate must pass messages to ClusterEvents.handle and return"
              + " ClusterEvents.broadcastQueue()");
    }
    types.get().published(event.getClass());
    var codec = codec(event.getClass());
    var body = codec.write(event);
    var envelope =
        new Envelope(
            UUID.randomUUID().toString(),
            node.config().name(),
            System.currentTimeMillis(),
            name,
            codec.name(),
            body,
            codec instanceof JsonClusterEventCodec json ? json.common(event, body) : null);
    var message = envelope.encode();
    if (message.length > options.maxBytes()) {
      message = envelope.shortened().encode();
    }
    if (message.length > options.maxBytes()) {
      throw new IllegalArgumentException(
          "cluster event '%s' takes %s bytes; at most %s are allowed (memberlist.cluster-events.max-size)"
              .formatted(name, message.length, options.maxBytes()));
    }
    var whole = message;
    Runnable send = () -> send(event, envelope, whole);
    if (event instanceof CacheEviction) {
      AfterCommit.unlessRolledBack(send);
    } else {
      AfterCommit.run(send);
    }
    return envelope.id();
  }

  /**
   * Sends an event at once, outside any transaction, to a member that has no channels. It never
   * blocks, and does nothing unless the member is a Spring application.
   *
   * @hidden
   */
  public void sendToOldMember(Node member, Object event) {
    var node = memberlist.get();
    var codec = codec(event.getClass());
    var message =
        new Envelope(
                UUID.randomUUID().toString(),
                node.config().name(),
                System.currentTimeMillis(),
                ClusterEventTypes.nameOf(event.getClass()),
                codec.name(),
                codec.write(event),
                null)
            .encode();
    if (member.tags().containsKey(ServiceTags.APP)) {
      inBackground(() -> new Members().send(node, member, message));
    }
  }

  private void send(Object event, Envelope envelope, byte[] message) {
    broadcast.publish(message);
    counts.count(Outcome.PUBLISHED, 1);
    if (locally) {
      inBackground(() -> deliver(event, envelope, true));
    }
  }

  private ClusterEventCodec codec(Class<?> type) {
    return codecs.get().stream()
        .filter(codec -> codec.supports(type))
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "no ClusterEventCodec can write "
                        + type.getName()
                        + "; add Jackson or a ClusterEventCodec bean"));
  }

  /**
   * Handles a user message if it is a cluster event. Call it from a Delegate that owns messages.
   *
   * @return false if the message is not a cluster event
   */
  @Override
  public boolean handle(byte[] message) {
    connected = true;
    if (!Envelope.isOne(message)) {
      return false;
    }
    Envelope envelope;
    try {
      envelope = Envelope.decode(message);
    } catch (RuntimeException e) {
      counts.count(Outcome.INVALID, 1);
      if (said.add(Outcome.INVALID)) {
        log.warn("Dropped a malformed cluster event: {}", e.toString());
      }
      return true;
    }
    if (broadcast.received(message)) {
      receive(envelope);
    } else {
      counts.count(Outcome.DUPLICATE, 1);
    }
    return true;
  }

  private void receive(Envelope envelope) {
    var type = types.get().named(envelope.name());
    if (type.isEmpty()) {
      counts.count(Outcome.UNKNOWN, 1);
      if (isFirst(envelope)) {
        log.info(
            "Ignoring cluster event '{}' from {}: no listener accepts a type annotated with"
                + " @ClusterEvent(\"{}\"), or that type is outside"
                + " memberlist.cluster-events.base-packages. To receive it, add an @EventListener"
                + " method for that type",
            printable(envelope.name()),
            printable(envelope.origin()),
            printable(envelope.name()));
      }
      return;
    }
    Object event;
    try {
      event = read(envelope, type.get());
    } catch (RuntimeException e) {
      counts.count(Outcome.INVALID, 1);
      if (isFirst(envelope)) {
        log.warn(
            "Dropped cluster event '{}' from {} because it could not be read as {}: {}."
                + " Both applications need the same version of the type and of the starter, and"
                + " Jackson must be present in both or in neither",
            envelope.name(),
            printable(envelope.origin()),
            type.get().getName(),
            e.getMessage());
      }
      return;
    }
    counts.count(Outcome.RECEIVED, 1);
    deliver(event, envelope, false);
  }

  private Object read(Envelope envelope, Class<?> type) {
    var codec =
        codecs.get().stream()
            .filter(each -> each.name().equals(envelope.codec()) && each.supports(type))
            .findFirst()
            .orElseThrow(
                () ->
                    new IllegalArgumentException(
                        "codec '" + printable(envelope.codec()) + "' is not available"));
    var common = envelope.common();
    return common != null && codec instanceof JsonClusterEventCodec json
        ? json.readCommon(common, envelope.body(), type)
        : codec.read(envelope.body(), type);
  }

  /** Whether this event name has yet to be logged. Bounded, because peers choose the names. */
  private boolean isFirst(Envelope envelope) {
    return said.size() < MOST_SAID && said.add(envelope.name());
  }

  /** Keeps peers from forging log lines. */
  private static String printable(String text) {
    return text.replaceAll("\\p{Cntrl}", "?");
  }

  private void deliver(Object event, Envelope envelope, boolean local) {
    tell(event);
    tell(
        new ReceivedClusterEvent<>(
            event, envelope.origin(), envelope.id(), Instant.ofEpochMilli(envelope.at()), local));
  }

  private void tell(Object event) {
    try {
      publisher.publishEvent(event);
    } catch (RuntimeException | Error e) {
      log.error("A listener of {} failed", event.getClass().getSimpleName(), e);
    }
  }

  @Override
  public TransmitLimitedQueue broadcastQueue() {
    connected = true;
    return broadcast.queue();
  }

  /** Returns the messages to piggyback on gossip. Call it from a Delegate that owns messages. */
  public List<byte[]> getBroadcasts(int overhead, int limit) {
    connected = true;
    return broadcast.queue().getBroadcasts(overhead, limit);
  }

  @Override
  public void replacedByDelegate(String bean) {
    if (!replaced) {
      log.warn(
          "Delegate bean '{}' owns the user messages, so cluster events are disabled unless it"
              + " passes messages to ClusterEvents.handle and calls ClusterEvents.getBroadcasts",
          bean);
    }
    replaced = true;
  }

  /** Returns the event counts by outcome. */
  public ClusterEventCounts counts() {
    return counts;
  }

  private void inBackground(Runnable task) {
    try {
      background.execute(task);
    } catch (RejectedExecutionException e) {
      counts.count(Outcome.DROPPED, 1);
    }
  }

  @Override
  public void close() {
    background.shutdownNow();
  }

  /** The node, as far as the broadcast needs it. */
  private final class Members implements ClusterBroadcast.Cluster {

    @Override
    public int numNodes() {
      return memberlist.get().numMembers();
    }

    @Override
    public void sendReliable(byte[] message) {
      var node = memberlist.get();
      var local = node.config().name();
      node.members().stream()
          .filter(member -> member.state() == NodeState.ALIVE && !member.name().equals(local))
          .forEach(member -> inBackground(() -> send(node, member, message)));
    }

    private void send(Memberlist node, Node member, byte[] message) {
      try {
        node.sendReliable(member, message);
      } catch (RuntimeException e) {
        counts.count(Outcome.UNSENT, 1);
        log.debug("A cluster event did not reach {}: {}", member.name(), e.toString());
      }
    }

    @Override
    public void dropped(long count) {
      counts.count(Outcome.DROPPED, count);
    }
  }
}
