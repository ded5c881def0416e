package io.memberlist.spring.cluster;

import io.memberlist.Node;
import java.time.Duration;

/** Publishes application events on all members of the cluster. */
public interface ClusterEventPublisher {

  /**
   * Sends an event to every member, and never blocks. A member that stays in the cluster gets this
   * instance's events once and in order, or a {@link ClusterEventsMissedEvent}.
   *
   * <p>Within a transaction, the event is sent after the commit, so that receivers can see the
   * related changes in the database. It is not sent after a rollback, or if the outcome is unknown.
   * A plain call cannot find a reactive transaction, so use {@link ReactiveClusterEventPublisher}
   * in reactive code.
   *
   * <p>An event that is published during startup, before the node runs, is kept until the node has
   * first tried to join.
   *
   * @param event an instance of a type annotated with {@link ClusterEvent}
   * @return the id that receivers see
   * @throws IllegalArgumentException if the type lacks that annotation, no codec supports it, or
   *     the event is too large
   * @throws IllegalStateException if the node has been stopped, or has yet to be started manually;
   *     or if the application has spring-r2dbc or a bean for reactive transactions, and the caller
   *     is a Reactor pipeline or a coroutine that has not begun a blocking transaction
   */
  String publish(Object event);

  /**
   * Waits until the slowest instance, and this instance's own listeners, have room for more events.
   * Call it before each {@link #publish} of an import or another bulk job, which could otherwise
   * outrun the listeners and make them miss events. The call is cheap while there is room. An
   * unresponsive instance blocks it only until that instance is declared dead.
   *
   * <p>It does not wait within a transaction, whose events are sent only after the commit, or
   * within a listener of cluster events, which would wait for itself. Call it between transactions.
   * Reactive code must call it on a thread that is allowed to block.
   *
   * @return false if there is no room yet: the time has run out, the call could not wait, the
   *     thread was interrupted, or the node is stopped. You may still publish.
   */
  default boolean awaitRoom(Duration timeout) {
    return true;
  }

  /**
   * Returns a publisher whose events go only to the instances of one application, including this
   * instance if it is one of them.
   *
   * <p>If the application is known to have no instance, an event counts as {@code unsent}, as
   * described for {@link #to(Node)}.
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
   * <p>If the member has left or was declared dead, the publisher logs that and counts the event as
   * {@code unsent} in the meter {@code memberlist.cluster.events}. The event may still arrive,
   * because the publisher keeps it for 60 s: a receiver that is still running gets it if it makes
   * contact in that time. An instance that starts after the event was published does not get it. If
   * you publish such an event again, make its listeners idempotent.
   *
   * @throws UnsupportedOperationException if this publisher cannot address its events
   */
  default ClusterEventPublisher to(Node member) {
    throw new UnsupportedOperationException(getClass().getName() + " does not implement to(Node)");
  }
}
