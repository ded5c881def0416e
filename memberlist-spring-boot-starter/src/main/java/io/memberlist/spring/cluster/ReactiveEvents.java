package io.memberlist.spring.cluster;

import io.memberlist.Node;
import io.memberlist.spring.internal.events.EventMessage;
import io.memberlist.spring.internal.transaction.SubscriberTransactions;
import org.jspecify.annotations.Nullable;
import org.springframework.util.Assert;
import reactor.core.publisher.Mono;

/** Keeps the types of Reactor, which is optional, out of {@link ClusterEvents}. */
record ReactiveEvents(ClusterEvents events, String target, @Nullable String member)
    implements ReactiveClusterEventPublisher {

  @Override
  public Mono<String> publish(Object event) {
    return Mono.deferContextual(
        context -> {
          var prepared = events.prepare(event, target, member);
          SubscriberTransactions.afterCommit(
              context, prepared.send(), prepared.inDoubt(), prepared.commitFailed());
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
