package io.memberlist.spring.internal.events;

import io.memberlist.Node;
import io.memberlist.spring.cluster.ReactiveClusterEventPublisher;
import io.memberlist.spring.internal.transaction.SubscriberTransactions;
import io.micrometer.observation.Observation;
import org.jspecify.annotations.Nullable;
import org.springframework.util.Assert;
import reactor.core.publisher.Mono;

/**
 * The reactive publisher. It is separate from {@link ClusterEvents} because Reactor is an optional
 * dependency.
 */
record ReactiveEvents(ClusterEvents events, String target, @Nullable String member)
    implements ReactiveClusterEventPublisher {

  /**
   * A copy of {@code ObservationThreadLocalAccessor.KEY}, because that class needs an optional
   * library.
   */
  private static final String OBSERVATION = "micrometer.observation";

  @Override
  public Mono<String> publish(Object event) {
    return Mono.deferContextual(context -> {
      var parent =
          context
              .getOrEmpty(OBSERVATION)
              .filter(Observation.class::isInstance)
              .map(Observation.class::cast);
      var prepared = events.sender().prepare(event, target, member, parent.orElse(null));
      SubscriberTransactions.afterCommit(
          context,
          events.order(),
          events.inEventOrder(prepared.send()),
          prepared.inDoubt(),
          prepared.commitFailed());
      return Mono.just(prepared.id());
    });
  }

  @Override
  public ReactiveClusterEventPublisher to(String application) {
    Assert.hasText(application, "the name of the application must not be blank");
    return new ReactiveEvents(events, application, null);
  }

  @Override
  public ReactiveClusterEventPublisher to(Node other) {
    return new ReactiveEvents(events, EventMessage.ONE_MEMBER, other.name());
  }
}
