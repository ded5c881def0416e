package io.memberlist.spring.internal.events;

import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import io.memberlist.channel.Gap;
import io.memberlist.cluster.internal.CodeRun;
import io.memberlist.cluster.internal.CodeRun.Runners;
import io.memberlist.spring.cluster.ClusterEventsMissedEvent;
import io.memberlist.spring.cluster.ReceivedClusterEvent;
import io.memberlist.spring.internal.events.ClusterEventCounts.Outcome;
import io.memberlist.spring.internal.telemetry.Traces;
import io.micrometer.observation.Observation;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.core.ResolvableType;
import org.springframework.core.ResolvableTypeProvider;

/** Hands cluster events to the application's listeners, on the calling thread. */
final class EventListeners {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.cluster");

  private static final long POLL_NANOS = 10_000_000;

  private final Object source;
  private final ApplicationEventPublisher publisher;
  private final ClusterEventCounts counts;
  private final Traces traces;

  /** The event that the current thread is delivering to listeners, if any. */
  private final ScopedValue<Object> delivering = ScopedValue.newInstance();

  private final Map<Class<?>, Types> types = new ConcurrentHashMap<>();

  /** The thread that creates the application's beans; null once the listeners are registered. */
  private final AtomicReference<@Nullable Thread> starting;

  private volatile boolean stopped;

  EventListeners(
      Object source,
      ApplicationEventPublisher publisher,
      ClusterEventCounts counts,
      Traces traces,
      AtomicReference<@Nullable Thread> starting) {
    this.starting = starting;
    this.traces = traces;
    this.source = source;
    this.publisher = publisher;
    this.counts = counts;
  }

  /** Stops all further calls to listeners. */
  void stop() {
    stopped = true;
  }

  /**
   * Blocks until Spring has registered the listeners, because a node that the application starts
   * itself may receive events earlier. A running context also ends the wait, since a lazily created
   * {@link ClusterEvents} never gets Spring's callback.
   */
  private void awaitRelease() {
    while (starting.get() != null && starting.get() != Thread.currentThread()) {
      if (publisher instanceof ConfigurableApplicationContext context
          && context.isActive()
          && !context.isRunning()
          && !Thread.currentThread().isInterrupted()) {
        LockSupport.parkNanos(POLL_NANOS);
      } else {
        starting.set(null);
      }
    }
  }

  /** Returns whether the current thread is running a listener of cluster events. */
  boolean isDelivering() {
    return delivering.isBound();
  }

  /** Returns whether this class, rather than the application, published the event to Spring. */
  boolean hasPublished(ApplicationEvent event, Object payload) {
    return event instanceof Payload || (isDelivering() && delivering.get() == payload);
  }

  void deliver(ReceivedClusterEvent<?> received, Runners receivers, byte[] trace) {
    var event = received.getEvent();
    if (trace.length == 0) {
      deliver(received, receivers, Observation.NOOP);
      return;
    }
    awaitRelease();
    var name = ClusterEventTypes.nameOf(event.getClass());
    var observation = traces.receive(Traces.Message.EVENT, name, trace);
    try {
      observation.scoped(() -> deliver(received, receivers, observation));
    } finally {
      observation.stop();
    }
  }

  private void deliver(
      ReceivedClusterEvent<?> received, Runners receivers, Observation observation) {
    ScopedValue.where(delivering, received.getEvent())
        .run(() -> tellBothForms(received, receivers, observation));
  }

  private void tellBothForms(
      ReceivedClusterEvent<?> received, Runners receivers, Observation observation) {
    var event = received.getEvent();
    if (!(publisher instanceof ApplicationContext)
        || event instanceof ApplicationEvent
        || event instanceof ResolvableTypeProvider) {
      tell(event, event, receivers, observation);
      tell(received, event, receivers, observation);
      return;
    }
    var known = types.computeIfAbsent(event.getClass(), Types::of);
    tell(new Payload(publisher, event, known.event), event, receivers, observation);
    tell(new Payload(publisher, received, known.received), event, receivers, observation);
  }

  void missed(String sender, Gap.Cause cause) {
    counts.count(Outcome.MISSED, 1);
    var event = new ClusterEventsMissedEvent(source, sender, cause);
    ScopedValue.where(delivering, event)
        .run(() -> tell(event, event, Runners.ALL, Observation.NOOP));
  }

  private void tell(Object published, Object event, Runners receivers, Observation observation) {
    if (stopped) {
      return;
    }
    awaitRelease();
    boolean interrupted = Thread.currentThread().isInterrupted();
    try (var _ = CodeRun.begin(receivers)) {
      publisher.publishEvent(published);
    } catch (Throwable e) {
      observation.error(e);
      log.error("A listener of {} failed", event.getClass().getSimpleName(), e);
    }
    if (!interrupted) {
      Thread.interrupted(); // an interrupt that a listener leaves behind would hit the next one
    }
  }

  /**
   * The types by which Spring selects listeners for the plain event and for its {@link
   * ReceivedClusterEvent}.
   */
  private record Types(ResolvableType event, ResolvableType received) {

    static Types of(Class<?> type) {
      var received = ResolvableType.forClassWithGenerics(ReceivedClusterEvent.class, type);
      return new Types(
          ResolvableType.forClassWithGenerics(PayloadApplicationEvent.class, type),
          ResolvableType.forClassWithGenerics(PayloadApplicationEvent.class, received));
    }
  }

  /**
   * Replaces Spring's own payload wrapper, to avoid resolving the type for every event. JSON omits
   * its source, the application context, which would expose the encryption key.
   */
  @JsonIncludeProperties({"payload", "timestamp"})
  private static final class Payload extends PayloadApplicationEvent<Object> {
    private static final long serialVersionUID = 1L;

    private final ResolvableType type;

    Payload(Object source, Object payload, ResolvableType type) {
      super(source, payload, type.getGeneric());
      this.type = type;
    }

    @Override
    public ResolvableType getResolvableType() {
      return type;
    }
  }
}
