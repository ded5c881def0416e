package io.memberlist.spring.internal.events;

import io.memberlist.Memberlist;
import io.memberlist.spring.internal.events.ClusterEventCounts.Outcome;
import io.memberlist.spring.internal.telemetry.Traces;
import io.micrometer.observation.Observation;
import org.jspecify.annotations.Nullable;

/** Encodes an event when it is published, and sends it when its transaction has committed. */
final class EventSender {

  private final EventConnection connection;
  private final EventChannel.Parts parts;
  private final EventLosses losses;
  private final EventWriter writer;
  private final ClusterEventCounts counts;
  private final Traces traces;

  EventSender(
      EventConnection connection,
      EventChannel.Parts parts,
      EventWriter writer,
      ClusterEventCounts counts) {
    this.connection = connection;
    this.parts = parts;
    this.losses = parts.losses();
    this.writer = writer;
    this.counts = counts;
    this.traces = parts.traces();
  }

  /** An encoded event, and what to do with it for each outcome of its transaction. */
  record Prepared(String id, Runnable send, Runnable inDoubt, Runnable commitFailed) {}

  Prepared prepare(
      Object event, String target, @Nullable String member, @Nullable Observation parent) {
    var open = connection.channel();
    int backlogBytes = open.node().config().channelBacklogBytes();
    var message = traced(writer.write(event, target, backlogBytes), parent);
    var bytes = writer.encode(message, backlogBytes);
    // Read isStartExpected before the status. It stays true until the starter has tried to start
    // the node, so a node that is about to start is never mistaken for a stopped one.
    if (!parts.start().get().isStartExpected()
        && open.node().status() == Memberlist.Status.STOPPED) {
      throw new IllegalStateException(
          "the node is not running, so nothing can be published. Either it has been stopped, or"
              + " it has to be started by hand, as with memberlist.auto-startup=false");
    }
    return new Prepared(
        message.id().toString(),
        () -> send(open, event, message, bytes, member),
        () -> unsent(message, "it is unknown whether its transaction committed"),
        () -> commitFailed(message));
  }

  /**
   * Adds the current trace to the message now, because the transaction may end on another thread.
   */
  private EventMessage traced(EventMessage message, @Nullable Observation parent) {
    var sending = traces.send(Traces.Message.EVENT, message.name(), parent);
    sending.observation().stop();
    return sending.trace().length == 0 ? message : message.withTrace(sending.trace());
  }

  private void send(
      EventChannel open,
      Object event,
      EventMessage message,
      byte[] bytes,
      @Nullable String member) {
    try {
      open.send(event, message, bytes, member);
    } catch (RuntimeException e) {
      counts.count(Outcome.UNSENT, 1);
      throw e;
    }
    counts.count(Outcome.PUBLISHED, 1);
  }

  private void unsent(EventMessage message, String why) {
    losses.lost(Outcome.UNSENT, 1, "Cluster event '{}' was not sent: {}", message.name(), why);
  }

  /**
   * Warns of a failed commit. The event does not count as lost, because most failed commits are
   * conflicts that stored nothing.
   */
  private void commitFailed(EventMessage message) {
    losses.warn(
        "Cluster event '{}' was not sent, because its commit failed. If the connection broke, the"
            + " database may have the change all the same",
        message.name());
  }
}
