package io.memberlist.spring.internal.events;

import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.Problem;
import io.memberlist.cluster.internal.eviction.EvictionChannel;
import io.memberlist.spring.cluster.ClusterEventCodec;
import io.memberlist.spring.cluster.ClusterEventPublisher;
import io.memberlist.spring.cluster.ReactiveClusterEventPublisher;
import io.memberlist.spring.internal.beans.LazyBeans;
import io.memberlist.spring.internal.node.access.NodeUser;
import io.memberlist.spring.internal.node.tags.Identity;
import io.memberlist.spring.internal.status.EventBacklog;
import io.memberlist.spring.internal.status.FeatureStatus;
import io.memberlist.spring.internal.status.NodeStart;
import io.memberlist.spring.internal.telemetry.Traces;
import io.memberlist.spring.internal.transaction.EventOrder;
import io.memberlist.spring.internal.transaction.TransactionManagers;
import io.memberlist.spring.internal.transaction.Transactions;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;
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
 *
 * <p>Every application has this bean, and many never see an event. So it only opens the channel,
 * and creates what sends and receives at first use.
 */
public final class ClusterEvents
    implements ClusterEventPublisher,
        FeatureStatus,
        NodeUser,
        BeanNameAware,
        SmartInitializingSingleton,
        AutoCloseable {

  private final Supplier<Memberlist> memberlist;
  private final Supplier<ClusterEventTypes> types;
  private final Supplier<List<ClusterEventCodec>> codecs;
  private final ApplicationEventPublisher publisher;
  private final ClusterEventCounts counts = new ClusterEventCounts();
  private final TransactionManagers managers = new TransactionManagers();
  private final Supplier<EventChannel.Parts> parts;
  private final EventConnection connection;
  private volatile @Nullable EventOrder order;
  private final Supplier<EventSender> sender;

  /** The thread that creates the application's beans; null once the listeners are registered. */
  private final AtomicReference<@Nullable Thread> starting = new AtomicReference<>();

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
    this(memberlist, types, codecs, maxBytes, locally, publisher, null);
  }

  /** Like the public constructor. Without {@code traces}, the application's tracer is used. */
  ClusterEvents(
      Supplier<Memberlist> memberlist,
      Supplier<ClusterEventTypes> types,
      Supplier<List<ClusterEventCodec>> codecs,
      int maxBytes,
      boolean locally,
      ApplicationEventPublisher publisher,
      @Nullable Traces traces) {
    this.memberlist = memberlist;
    this.types = SingletonSupplier.of(types);
    this.publisher = publisher;
    this.codecs = SingletonSupplier.of(codecs);
    parts = SingletonSupplier.of(() -> createParts(locally, traces));
    connection = new EventConnection(memberlist, parts);
    sender = SingletonSupplier.of(() -> createSender(maxBytes));
  }

  private EventChannel.Parts createParts(boolean locally, @Nullable Traces given) {
    var traces =
        given != null
            ? given
            : publisher instanceof ApplicationContext context ? Traces.of(context) : Traces.OFF;
    var losses = new EventLosses(counts);
    var listeners = new EventListeners(this, publisher, counts, traces, starting);
    var reader = new EventReader(types, codecs, listeners, counts, losses);
    return new EventChannel.Parts(
        reader,
        listeners,
        losses,
        traces,
        SingletonSupplier.of(this::findStart),
        Identity.ifIn(publisher).map(Identity::application).orElse(null),
        locally);
  }

  private EventSender createSender(int maxBytes) {
    Identity.ifIn(publisher).ifPresent(Identity::addTagsIfPossible);
    var writer = new EventWriter(types, codecs, maxBytes);
    return new EventSender(connection, parts.get(), writer, counts);
  }

  @Override
  public void setBeanName(String name) {
    starting.set(Thread.currentThread());
    if (publisher instanceof ConfigurableApplicationContext context && context.isActive()) {
      context.addApplicationListener(new LocalOnlyWarning(parts));
      managers.watch(context.getBeanFactory());
    }
  }

  /** Checks the listeners and opens the channel, before the node starts. */
  @Override
  public void afterSingletonsInstantiated() {
    starting.set(null);
    if (publisher instanceof AbstractApplicationContext context) {
      var heard = new HeardTypes(context);
      if (Transactions.PRESENT) {
        TransactionalListeners.check(context, heard, types);
      }
      if (heard.types().size() > 1) {
        types.get().refuseNamesakes(heard);
      }
      if (!heard.types().isEmpty() || isInjected(context)) {
        Identity.ifIn(context)
            .ifPresent(each -> each.requireTags("a cluster event", memberlist.get()));
      }
    }
    connection.openAtStartup(() -> types.get().known().findAny().isPresent());
  }

  /** Returns whether a bean of the application has this publisher or the reactive one. */
  private static boolean isInjected(AbstractApplicationContext context) {
    return Stream.of("memberlistClusterEvents", "memberlistReactiveClusterEventPublisher")
            .flatMap(name -> Stream.of(context.getBeanFactory().getDependentBeans(name)))
            .anyMatch(name -> !name.startsWith("memberlist"))
        || LazyBeans.inject(context.getBeanFactory(), ClusterEventPublisher.class);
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
    return connection.channel().awaitRoom(Transactions.isActive() ? Duration.ZERO : timeout);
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
    var prepared = sender().prepare(event, target, member, null);
    Transactions.afterCommit(
        inEventOrder(prepared.send()), prepared.inDoubt(), prepared.commitFailed());
    return prepared.id();
  }

  EventSender sender() {
    return sender.get();
  }

  /**
   * Makes each received event wait, for up to a second, until its sender's earlier cache evictions
   * have been applied.
   */
  public void orderAfter(EvictionChannel evictions) {
    connection.orderAfter(evictions);
  }

  /** Makes events follow the evictions of reactive transactions. */
  public void sendIn(EventOrder order) {
    this.order = order;
  }

  /** Returns what sends an event in its turn. */
  Runnable inEventOrder(Runnable send) {
    var known = order;
    return known == null ? send : () -> known.send(send);
  }

  @Nullable EventOrder order() {
    return order;
  }

  public void warnOfOvertaking(String sender) {
    var losses = parts.get().losses();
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
      var unused = List.of(parts.get().start().get(), types.get(), codecs.get());
    } catch (BeansException _) {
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
    starting.set(null);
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
