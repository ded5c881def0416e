package io.memberlist.spring.cluster;

import io.memberlist.Node;
import reactor.core.publisher.Mono;

/**
 * Publishes cluster events from reactive code and coroutines. Unlike {@link ClusterEventPublisher},
 * it finds a reactive transaction. It is a bean if Reactor is present.
 */
public interface ReactiveClusterEventPublisher {

  /**
   * Returns a {@code Mono} that publishes an event each time it is subscribed, with the guarantees
   * of {@link ClusterEventPublisher#publish}, and emits that method's exceptions as errors.
   *
   * <p>If the subscriber's context has a transaction, the {@code Mono} completes at once and the
   * event is sent after the commit. It is not sent after a rollback, also of a nested transaction,
   * or if the outcome is unknown.
   *
   * @param event an instance of a type annotated with {@link ClusterEvent}
   * @return the id that receivers see
   */
  Mono<String> publish(Object event);

  /**
   * Returns a publisher whose events go only to the instances of one application.
   *
   * @see ClusterEventPublisher#to(String)
   */
  ReactiveClusterEventPublisher to(String application);

  /** Returns a publisher whose events go only to one member, which may be the local node. */
  ReactiveClusterEventPublisher to(Node member);
}
