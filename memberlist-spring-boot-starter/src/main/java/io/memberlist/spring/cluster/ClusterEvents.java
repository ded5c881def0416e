package io.memberlist.spring.cluster;

import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.Problem;
import io.memberlist.broadcast.ClusterBroadcastOptions;
import io.memberlist.broadcast.TransmitLimitedQueue;
import io.memberlist.cluster.internal.eviction.EvictionChannel;
import io.memberlist.spring.autoconfigure.NodeMessages;
import io.memberlist.spring.cluster.ClusterEventCounts.Outcome;
import io.memberlist.spring.internal.NodeUser;
import io.memberlist.spring.internal.Traces;
import io.memberlist.spring.internal.events.CallerTransaction;
import io.memberlist.spring.internal.events.EventChannel;
import io.memberlist.spring.internal.events.EventConnection;
import io.memberlist.spring.internal.events.EventListeners;
import io.memberlist.spring.internal.events.EventLosses;
import io.memberlist.spring.internal.events.EventMessage;
import io.memberlist.spring.internal.events.EventReader;
import io.memberlist.spring.internal.events.EventSettings;
import io.memberlist.spring.internal.events.EventWriter;
import io.memberlist.spring.internal.events.LocalOnlyWarning;
import io.memberlist.spring.internal.events.SourceWarning;
import io.memberlist.spring.internal.events.TransactionalListeners;
import io.memberlist.spring.internal.events.legacy.Envelope;
import io.memberlist.spring.internal.events.legacy.OldMembers;
import io.memberlist.spring.internal.status.EventBacklog;
import io.memberlist.spring.internal.status.FeatureStatus;
import io.memberlist.spring.internal.status.NodeStart;
import io.memberlist.spring.internal.transaction.Transactions;
import io.micrometer.observation.Observation;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.BeanNameAware;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.AbstractApplicationContext;
import org.springframework.util.Assert;
import org.springframework.util.function.SingletonSupplier;

/**
 * Sends and receives this node's cluster events, on a channel. The listeners are called one at a
 * time on a worker of the node. Only events from older versions without channels may be delivered
 * concurrently.
 */
public final class ClusterEvents
    implements ClusterEventPublisher,
        NodeMessages,
        FeatureStatus,
        NodeUser,
        BeanNameAware,
        SmartInitializingSingleton,
        AutoCloseable {

  private static final int CONNECT_ATTEMPTS = 200;
  private static final int MOST_BROADCASTS = 1024;

  private final Supplier<Memberlist> memberlist;
  private final Supplier<ClusterEventTypes> types;
  private final Supplier<List<ClusterEventCodec>> codecs;
  private final ApplicationEventPublisher publisher;
  private final ClusterEventCounts counts = new ClusterEventCounts();
  private final EventLosses losses = new EventLosses(counts);
  private final Transactions transactions;
  private final Traces traces;
  private final TransmitLimitedQueue broadcasts;
  private final EventWriter writer;
  private final SourceWarning sourceWarning;
  private final EventChannel.Parts parts;
  private final EventConnection connection;
  private volatile @Nullable String beanName;
  private volatile boolean used;

  /**
   * Creates an instance without sending or receiving anything.
   *
   * @param memberlist the node; looked up for every event
   * @param types the types that may be received; looked up once, when first needed
   * @param codecs the codecs, in order of preference; looked up once, when first needed
   * @param options the maximum event size, and the limits for older versions without channels
   * @param locally whether events published here are also delivered to local listeners
   * @param publisher publishes received events
   */
  public ClusterEvents(
      Supplier<Memberlist> memberlist,
      Supplier<ClusterEventTypes> types,
      Supplier<List<ClusterEventCodec>> codecs,
      ClusterBroadcastOptions options,
      boolean locally,
      ApplicationEventPublisher publisher) {
    this(
        memberlist,
        types,
        codecs,
        options,
        locally,
        publisher,
        publisher instanceof ApplicationContext context ? Traces.of(context) : Traces.OFF);
  }

  ClusterEvents(
      Supplier<Memberlist> memberlist,
      Supplier<ClusterEventTypes> types,
      Supplier<List<ClusterEventCodec>> codecs,
      ClusterBroadcastOptions options,
      boolean locally,
      ApplicationEventPublisher publisher,
      Traces traces) {
    this.traces = traces;
    this.memberlist = memberlist;
    this.types = SingletonSupplier.of(types);
    this.publisher = publisher;
    this.codecs = SingletonSupplier.of(codecs);
    var listeners = new EventListeners(this, publisher, counts, traces);
    var reader = new EventReader(this.types, this.codecs, listeners, counts, losses);
    var settings = EventSettings.of(publisher);
    this.transactions = new Transactions(settings.reactorHooks());
    var old = new OldMembers(options, settings.sendToOldMembers(), reader, counts);
    this.writer = new EventWriter(this.types, this.codecs, options.maxBytes());
    this.sourceWarning = new SourceWarning(publisher);
    this.parts =
        new EventChannel.Parts(
            reader,
            listeners,
            old,
            losses,
            SingletonSupplier.of(this::findStart),
            settings.application(),
            locally);
    this.connection = new EventConnection(memberlist, parts);
    this.broadcasts =
        new TransmitLimitedQueue(
            options.retransmitMult(), () -> memberlist.get().numMembers(), () -> MOST_BROADCASTS);
  }

  /**
   * Creates an instance with the given types and codecs.
   *
   * @deprecated {@code background} is not used; call the constructor without it
   */
  @Deprecated(since = "1.0")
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
        publisher);
  }

  /**
   * Creates an instance that looks up the types and codecs when they are first needed.
   *
   * @deprecated {@code background} is not used; call the constructor without it
   */
  @Deprecated(since = "1.0")
  public ClusterEvents(
      Supplier<Memberlist> memberlist,
      Supplier<ClusterEventTypes> types,
      Supplier<List<ClusterEventCodec>> codecs,
      ClusterBroadcastOptions options,
      boolean locally,
      ApplicationEventPublisher publisher,
      ThreadPoolExecutor background) {
    this(memberlist, types, codecs, options, locally, publisher);
  }

  @Override
  public void setBeanName(String name) {
    beanName = name;
    parts.listeners().hold();
    if (publisher instanceof ConfigurableApplicationContext context && context.isActive()) {
      context.addApplicationListener(new LocalOnlyWarning(parts.listeners()));
      // Install the Reactor hooks now, because they detect transactions only in pipelines built
      // later, and a bean that injects the publisher may build one in its constructor.
      var beans = context.getBeanFactory();
      transactions.hookReactor(beans, () -> PublisherUsers.areDeclaredIn(beans));
    }
  }

  /** Opens the channel once the listeners exist, which is before the node starts. */
  @Override
  public void afterSingletonsInstantiated() {
    parts.listeners().release();
    connection.tryOpen(0);
    watchTransactions(false);
    if (publisher instanceof AbstractApplicationContext context) {
      TransactionalListeners.check(context, types);
    }
  }

  private NodeStart findStart() {
    return publisher instanceof ConfigurableApplicationContext context && context.isActive()
        ? context.getBeanProvider(NodeStart.class).getIfUnique(() -> NodeStart.BY_HAND)
        : NodeStart.BY_HAND;
  }

  private void watchTransactions(boolean publishing) {
    if (publisher instanceof ConfigurableApplicationContext context && context.isActive()) {
      transactions.watch(context.getBeanFactory(), () -> publishing || isObtained(context));
    }
  }

  private boolean isObtained(ConfigurableApplicationContext context) {
    var name = beanName;
    return (name != null && context.getBeanFactory().getDependentBeans(name).length > 0)
        || PublisherUsers.areDeclaredIn(context.getBeanFactory());
  }

  /**
   * Opens the channel if this object is not a Spring bean. It retries, because the supplier may
   * have no node until {@code Memberlist.create} returns.
   */
  private void connectSoon() {
    if (beanName == null) {
      connection.tryOpen(CONNECT_ATTEMPTS);
    }
  }

  @Override
  public String publish(Object event) {
    return publish(event, EventMessage.ALL, null);
  }

  @Override
  public boolean awaitRoom(Duration timeout) {
    Objects.requireNonNull(timeout, "timeout");
    return connection.channel().awaitRoom(CallerTransaction.isActive() ? Duration.ZERO : timeout);
  }

  @Override
  public ClusterEventPublisher to(String application) {
    Assert.hasText(application, "the name of the application must not be blank");
    return new Targeted(this, application, null);
  }

  @Override
  public ClusterEventPublisher to(Node member) {
    return new Targeted(this, EventMessage.ONE_MEMBER, member.name());
  }

  /** Returns the publisher for reactive code. It needs Reactor on the class path. */
  public ReactiveClusterEventPublisher reactive() {
    return new ReactiveEvents(this, EventMessage.ALL, null);
  }

  private String publish(Object event, String target, @Nullable String member) {
    var prepared = prepare(event, target, member, null);
    if (!used) {
      used = true;
      watchTransactions(true);
    }
    Transactions.afterCommit(prepared.send(), prepared.inDoubt(), prepared.commitFailed());
    return prepared.id();
  }

  /** An encoded event, and what to do with it for each outcome of its transaction. */
  record Prepared(String id, Runnable send, Runnable inDoubt, Runnable commitFailed) {}

  Prepared prepare(
      Object event, String target, @Nullable String member, @Nullable Observation parent) {
    var message = traced(writer.write(event, target), parent);
    var open = connection.channel();
    var bytes = writer.encode(message, open.node().config().channelBacklogBytes());
    sourceWarning.check(event, bytes);
    // Read isStartExpected before the status. It stays true until the starter has tried to start
    // the node, so a node that is about to start is never mistaken for a stopped one.
    if (!parts.start().get().isStartExpected()
        && open.node().status() == Memberlist.Status.STOPPED) {
      throw new IllegalStateException(
          "the node is not running, so nothing can be published. Either it has been stopped, or"
              + " it has to be started by hand, as with memberlist.auto-startup=false");
    }
    return new Prepared(
        message.id().toString(),
        () -> send(open, event, message, bytes, member),
        () -> unsent(message, "it is unknown whether its transaction committed"),
        () -> commitFailed(message));
  }

  /**
   * Adds the current trace to the message now, because the transaction may end on another thread.
   */
  private EventMessage traced(EventMessage message, @Nullable Observation parent) {
    var sending = traces.send(Traces.Message.EVENT, message.name(), parent);
    sending.observation().stop();
    return sending.trace().length == 0 ? message : message.withTrace(sending.trace());
  }

  private void send(
      EventChannel open,
      Object event,
      EventMessage message,
      byte[] bytes,
      @Nullable String member) {
    try {
      open.send(event, message, bytes, member);
    } catch (RuntimeException e) {
      counts.count(Outcome.UNSENT, 1);
      throw e;
    }
    counts.count(Outcome.PUBLISHED, 1);
  }

  private void unsent(EventMessage message, String why) {
    losses.lost(Outcome.UNSENT, 1, "Cluster event '{}' was not sent: {}", message.name(), why);
  }

  /**
   * Warns of a failed commit. The event does not count as lost, because most failed commits are
   * conflicts that stored nothing.
   */
  private void commitFailed(EventMessage message) {
    losses.warn(
        "Cluster event '{}' was not sent, because its commit failed. If the connection broke, the"
            + " database may have the change all the same",
        message.name());
  }

  /**
   * Makes each received event wait, for up to a second, until its sender's earlier cache evictions
   * have been applied.
   */
  void orderAfter(EvictionChannel evictions) {
    connection.orderAfter(evictions);
  }

  void warnOfOvertaking(String sender) {
    losses.warn(
        "A cluster event of {} was delivered before that instance's cache evictions had been"
            + " applied here, so its listeners may have read old entries. An event waits for them"
            + " at most a second. Look for a slow network, or a slow load that locks a cache",
        sender);
  }

  /**
   * Delivers pending events within the timeout, then stops calling listeners. This method is
   * internal to the starter and may change in any release.
   */
  @Override
  public void beforeDestruction(Duration timeout) {
    connection.current().ifPresent(open -> open.stopReceiving(timeout));
    try {
      // Create these lazy beans while Spring still can: the first event may come during shutdown.
      var unused = List.of(parts.start().get(), types.get(), codecs.get());
    } catch (BeansException e) {
      // If an event is published later, that call reports the failure.
    }
  }

  /**
   * Returns whether a member whose version has no channels should get events. By default it should
   * if it seems to be a Spring application rather than a Go program.
   */
  boolean isOldApplication(Node member) {
    return parts.old().isApplication(member, memberlist.get());
  }

  /**
   * Queues an event for a member whose version has no channels, without waiting for a transaction.
   * It blocks only while the node shuts down.
   */
  void sendToOldMember(Node member, Object event) {
    var message = writer.write(event, EventMessage.ALL);
    connection.channel().sendToOldMember(member, message, message.encode().length);
  }

  /**
   * Handles a user message if it is a cluster event from an older version without channels. The
   * starter calls this itself, unless the application defines its own {@code Config}.
   *
   * @return false if the message is not a cluster event
   */
  @Override
  public boolean handle(byte[] message) {
    if (!Envelope.isOne(message)) {
      return false;
    }
    parts.old().receive(message, this::relay);
    return true;
  }

  private void relay(byte[] envelope) {
    try {
      connection.channel().relay(envelope);
    } catch (RuntimeException e) {
      losses.warn("Could not pass on the cluster event of an older version: {}", e.toString());
    }
  }

  @Override
  public boolean worksBesideDelegate() {
    return true;
  }

  /**
   * Returns a queue that holds only what the application adds to it.
   *
   * @deprecated events are no longer gossiped, so a delegate need not return this
   */
  @Deprecated(since = "1.0")
  @Override
  public TransmitLimitedQueue broadcastQueue() {
    connectSoon();
    return broadcasts;
  }

  /**
   * Returns what the application has added to {@link #broadcastQueue}.
   *
   * @deprecated events are no longer gossiped, so a delegate need not call this
   */
  @Deprecated(since = "1.0")
  public List<byte[]> getBroadcasts(int overhead, int limit) {
    if (beanName == null) {
      connection.openIfNodeExists();
    }
    return broadcasts.getBroadcasts(overhead, limit);
  }

  /**
   * Does nothing.
   *
   * @deprecated a {@code Delegate} bean no longer switches cluster events off
   */
  @Deprecated(since = "1.0")
  @Override
  public void replacedByDelegate(String bean) {}

  @Override
  public Optional<EventBacklog> eventBacklog() {
    return connection.current().map(EventChannel::backlog);
  }

  @Override
  public List<Problem> problems() {
    return connection.current().map(EventChannel::problems).orElse(List.of());
  }

  /** Returns the event counts by outcome. */
  public ClusterEventCounts counts() {
    return counts;
  }

  @Override
  public void close() {
    connection.close();
    transactions.close();
    parts.listeners().release();
  }

  private record Targeted(ClusterEvents events, String target, @Nullable String member)
      implements ClusterEventPublisher {

    @Override
    public String publish(Object event) {
      return events.publish(event, target, member);
    }

    @Override
    public boolean awaitRoom(Duration timeout) {
      return events.awaitRoom(timeout);
    }

    @Override
    public ClusterEventPublisher to(String application) {
      return events.to(application);
    }

    @Override
    public ClusterEventPublisher to(Node other) {
      return events.to(other);
    }
  }
}
