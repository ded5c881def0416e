package io.memberlist.spring.internal.events;

import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.Problem;
import io.memberlist.cluster.internal.eviction.EvictionChannel;
import io.memberlist.spring.cluster.ClusterEventCodec;
import io.memberlist.spring.cluster.ClusterEventPublisher;
import io.memberlist.spring.cluster.ReactiveClusterEventPublisher;
import io.memberlist.spring.internal.ApplicationInstances;
import io.memberlist.spring.internal.NodeUser;
import io.memberlist.spring.internal.Traces;
import io.memberlist.spring.internal.events.ClusterEventCounts.Outcome;
import io.memberlist.spring.internal.status.EventBacklog;
import io.memberlist.spring.internal.status.FeatureStatus;
import io.memberlist.spring.internal.status.NodeStart;
import io.memberlist.spring.internal.transaction.CommitRepeats;
import io.memberlist.spring.internal.transaction.TransactionManagers;
import io.memberlist.spring.internal.transaction.Transactions;
import io.micrometer.observation.Observation;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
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
 * time on a worker of the node.
 */
public final class ClusterEvents
    implements ClusterEventPublisher,
        FeatureStatus,
        NodeUser,
        BeanNameAware,
        SmartInitializingSingleton,
        AutoCloseable {

  private final Supplier<ClusterEventTypes> types;
  private final Supplier<List<ClusterEventCodec>> codecs;
  private final ApplicationEventPublisher publisher;
  private final ClusterEventCounts counts = new ClusterEventCounts();
  private final EventLosses losses = new EventLosses(counts);
  private final TransactionManagers managers = new TransactionManagers();
  private final Traces traces;
  private final EventWriter writer;
  private final EventChannel.Parts parts;
  private final EventConnection connection;
  private volatile @Nullable CommitRepeats repeats;

  /**
   * Creates an instance without sending or receiving anything.
   *
   * @param memberlist the node; looked up for every event
   * @param types the types that may be received; looked up once, when first needed
   * @param codecs the codecs, in order of preference; looked up once, when first needed
   * @param maxBytes the maximum size of an encoded event
   * @param locally whether events published here are also delivered to local listeners
   * @param publisher publishes received events
   */
  public ClusterEvents(
      Supplier<Memberlist> memberlist,
      Supplier<ClusterEventTypes> types,
      Supplier<List<ClusterEventCodec>> codecs,
      int maxBytes,
      boolean locally,
      ApplicationEventPublisher publisher) {
    this(
        memberlist,
        types,
        codecs,
        maxBytes,
        locally,
        publisher,
        publisher instanceof ApplicationContext context ? Traces.of(context) : Traces.OFF);
  }

  ClusterEvents(
      Supplier<Memberlist> memberlist,
      Supplier<ClusterEventTypes> types,
      Supplier<List<ClusterEventCodec>> codecs,
      int maxBytes,
      boolean locally,
      ApplicationEventPublisher publisher,
      Traces traces) {
    this.traces = traces;
    this.types = SingletonSupplier.of(types);
    this.publisher = publisher;
    this.codecs = SingletonSupplier.of(codecs);
    var listeners = new EventListeners(this, publisher, counts, traces);
    var reader = new EventReader(this.types, this.codecs, listeners, counts, losses);
    this.writer = new EventWriter(this.types, this.codecs, maxBytes);
    this.parts =
        new EventChannel.Parts(
            reader,
            listeners,
            losses,
            SingletonSupplier.of(this::findStart),
            publisher instanceof ApplicationContext context
                ? ApplicationInstances.nameIn(context.getEnvironment())
                : null,
            locally);
    this.connection = new EventConnection(memberlist, parts);
  }

  @Override
  public void setBeanName(String name) {
    parts.listeners().hold();
    if (publisher instanceof ConfigurableApplicationContext context && context.isActive()) {
      context.addApplicationListener(new LocalOnlyWarning(parts.listeners()));
      managers.watch(context.getBeanFactory());
    }
  }

  /** Opens the channel once the listeners exist, which is before the node starts. */
  @Override
  public void afterSingletonsInstantiated() {
    parts.listeners().release();
    connection.tryOpen();
    if (publisher instanceof AbstractApplicationContext context) {
      TransactionalListeners.check(context, types);
    }
  }

  private NodeStart findStart() {
    return publisher instanceof ConfigurableApplicationContext context && context.isActive()
        ? context.getBeanProvider(NodeStart.class).getIfUnique(() -> NodeStart.BY_HAND)
        : NodeStart.BY_HAND;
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
  ReactiveClusterEventPublisher reactive() {
    managers.watchSavepoints();
    return new ReactiveEvents(this, EventMessage.ALL, null);
  }

  private String publish(Object event, String target, @Nullable String member) {
    managers.refuseReactiveCaller();
    var prepared = prepare(event, target, member, null);
    Transactions.afterCommit(prepared.send(), prepared.inDoubt(), prepared.commitFailed());
    return prepared.id();
  }

  /** An encoded event, and what to do with it for each outcome of its transaction. */
  record Prepared(String id, Runnable send, Runnable inDoubt, Runnable commitFailed) {}

  Prepared prepare(
      Object event, String target, @Nullable String member, @Nullable Observation parent) {
    var open = connection.channel();
    int backlogBytes = open.node().config().channelBacklogBytes();
    var message = traced(writer.write(event, target, backlogBytes), parent);
    var bytes = writer.encode(message, backlogBytes);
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
  public void orderAfter(EvictionChannel evictions) {
    connection.orderAfter(evictions);
  }

  /** Makes the reactive publisher send these repeats of evictions before its events. */
  public void sendAfter(CommitRepeats repeats) {
    this.repeats = repeats;
  }

  @Nullable CommitRepeats repeats() {
    return repeats;
  }

  public void warnOfOvertaking(String sender) {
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

  @Override
  public Optional<EventBacklog> eventBacklog() {
    return connection.current().map(EventChannel::backlog);
  }

  @Override
  public long published() {
    return counts().get(ClusterEventCounts.Outcome.PUBLISHED);
  }

  @Override
  public void neverJoined() {
    counts().count(ClusterEventCounts.Outcome.UNSENT, published());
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
