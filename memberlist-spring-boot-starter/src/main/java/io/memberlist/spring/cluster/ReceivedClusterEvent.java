package io.memberlist.spring.cluster;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.time.Instant;
import java.util.UUID;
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

  /** A string or a UUID. */
  private final Object id;

  private final Instant instant;
  private final boolean local;

  public ReceivedClusterEvent(T event, String origin, String id, Instant instant, boolean local) {
    this(event, origin, (Object) id, instant, local);
  }

  /** Like the constructor, but turns the id into a string only when it is asked for. */
  public static <T> ReceivedClusterEvent<T> of(
      T event, String origin, UUID id, Instant instant, boolean local) {
    return new ReceivedClusterEvent<>(event, origin, id, instant, local);
  }

  private ReceivedClusterEvent(T event, String origin, Object id, Instant instant, boolean local) {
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
    return id instanceof UUID uuid ? uuid.toString() : (String) id;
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
