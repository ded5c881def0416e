package io.memberlist.spring.cluster;

import io.memberlist.Node;

/** Publishes application events on all members of the cluster. */
public interface ClusterEventPublisher {

  /**
   * Sends an event to every member, and never blocks. A member that stays in the cluster gets this
   * instance's events once and in order, or a {@link ClusterEventsMissedEvent}.
   *
   * <p>Within a transaction, blocking or reactive, the event is sent after the commit, so that
   * receivers can see the related changes in the database. It is not sent after a rollback, or if
   * the outcome is unknown. Finding a reactive transaction takes deprecated hooks in Reactor, which
   * affect the whole JVM; use {@link ReactiveClusterEventPublisher} there instead.
   *
   * @param event an instance of a type annotated with {@link ClusterEvent}
   * @return the id that receivers see
   * @throws IllegalArgumentException if the type is not declared, no codec supports it, or the
   *     event is too large
   * @throws IllegalStateException if the node is not running
   */
  String publish(Object event);

  /**
   * Returns a publisher whose events go only to the instances of one application, including this
   * instance if it is one of them.
   *
   * @param application its {@code spring.application.name}, or the {@code
   *     memberlist.discovery.service-id} that replaces it; case is ignored
   * @throws UnsupportedOperationException if this publisher cannot address its events
   */
  default ClusterEventPublisher to(String application) {
    throw new UnsupportedOperationException(
        getClass().getName() + " does not implement to(String)");
  }

  /**
   * Returns a publisher whose events go only to one member, which may be the local node.
   *
   * @throws UnsupportedOperationException if this publisher cannot address its events
   */
  default ClusterEventPublisher to(Node member) {
    throw new UnsupportedOperationException(getClass().getName() + " does not implement to(Node)");
  }
}
