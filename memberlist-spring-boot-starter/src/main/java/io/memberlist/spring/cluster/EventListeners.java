package io.memberlist.spring.cluster;

import io.memberlist.channel.Gap;
import io.memberlist.spring.cluster.ClusterEventCounts.Outcome;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.core.ResolvableType;
import org.springframework.core.ResolvableTypeProvider;

/** Hands cluster events to the application's listeners, on the calling thread. */
final class EventListeners {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.cluster");

  private final Object source;
  private final ApplicationEventPublisher publisher;
  private final ClusterEventCounts counts;
  private final Map<Class<?>, Types> types = new ConcurrentHashMap<>();

  EventListeners(Object source, ApplicationEventPublisher publisher, ClusterEventCounts counts) {
    this.source = source;
    this.publisher = publisher;
    this.counts = counts;
  }

  void deliver(Object event, String origin, String id, long at, boolean local) {
    var received = new ReceivedClusterEvent<>(event, origin, id, Instant.ofEpochMilli(at), local);
    if (!(publisher instanceof ApplicationContext)
        || event instanceof ApplicationEvent
        || event instanceof ResolvableTypeProvider) {
      tell(event, event);
      tell(received, event);
      return;
    }
    var known = types.computeIfAbsent(event.getClass(), Types::of);
    tell(new Payload(publisher, event, known.event), event);
    tell(new Payload(publisher, received, known.received), event);
  }

  void missed(String sender, Gap.Cause cause) {
    counts.count(Outcome.MISSED, 1);
    var event = new ClusterEventsMissedEvent(source, sender, cause);
    tell(event, event);
  }

  private void tell(Object published, Object event) {
    try {
      publisher.publishEvent(published);
    } catch (RuntimeException | Error e) {
      log.error("A listener of {} failed", event.getClass().getSimpleName(), e);
    }
  }

  /** The types by which Spring selects the listeners of an event, with and without its origin. */
  private record Types(ResolvableType event, ResolvableType received) {

    static Types of(Class<?> type) {
      var received = ResolvableType.forClassWithGenerics(ReceivedClusterEvent.class, type);
      return new Types(
          ResolvableType.forClassWithGenerics(PayloadApplicationEvent.class, type),
          ResolvableType.forClassWithGenerics(PayloadApplicationEvent.class, received));
    }
  }

  /** What Spring would wrap an object in, except that its type is not resolved for every event. */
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
