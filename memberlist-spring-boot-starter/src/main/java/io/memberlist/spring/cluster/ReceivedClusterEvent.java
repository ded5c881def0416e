package io.memberlist.spring.cluster;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.time.Instant;
import org.springframework.core.ResolvableType;
import org.springframework.core.ResolvableTypeProvider;

/**
 * A cluster event together with its origin, for listeners that need both.
 *
 * @param <T> type of the event
 */
public final class ReceivedClusterEvent<T> implements ResolvableTypeProvider {

  private final T event;
  private final String origin;
  private final String id;
  private final Instant instant;
  private final boolean local;

  public ReceivedClusterEvent(T event, String origin, String id, Instant instant, boolean local) {
    this.event = event;
    this.origin = origin;
    this.id = id;
    this.instant = instant;
    this.local = local;
  }

  /** Returns the event itself. */
  public T getEvent() {
    return event;
  }

  /** Returns the name of the publishing node, as reported by that node. */
  public String getOrigin() {
    return origin;
  }

  /** Returns the id that {@link ClusterEventPublisher#publish} returned. */
  public String getId() {
    return id;
  }

  /** Returns when the event was published, according to the publishing node's clock. */
  public Instant getInstant() {
    return instant;
  }

  /** Returns whether this instance published the event. */
  public boolean isLocal() {
    return local;
  }

  @JsonIgnore
  @Override
  public ResolvableType getResolvableType() {
    return ResolvableType.forClassWithGenerics(
        ReceivedClusterEvent.class, ResolvableType.forInstance(event));
  }

  @Override
  public String toString() {
    return event.getClass().getSimpleName() + " " + id + " of " + origin;
  }
}
