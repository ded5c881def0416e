package io.memberlist.spring.internal.events.legacy;

import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.channel.Refusal;
import io.memberlist.spring.cluster.ClusterEventCounts.Outcome;
import io.memberlist.spring.discovery.ServiceTags;
import io.memberlist.spring.internal.events.EventLosses;
import io.memberlist.spring.internal.events.EventMessage;

/**
 * Handles the events that a member refused on the channel. Broadcasts are resent in the old format
 * to applications of older versions. An event addressed to the member or its application is
 * reported as lost.
 */
public record RefusedEvents(
    Memberlist node, OldMembers old, OldMemberQueues queues, EventLosses losses) {

  /**
   * Resends or reports the messages that a member has refused.
   *
   * @param targeted whether any event has been sent to a specific member or application; if not,
   *     there is no loss to report
   */
  public void take(Node member, Refusal reason, Iterable<byte[]> messages, boolean targeted) {
    boolean application = reason == Refusal.NO_CHANNELS && old.isApplication(member, node);
    if (!application && !targeted) {
      return;
    }
    for (var bytes : messages) {
      var message = Envelope.isOne(bytes) ? null : EventMessage.decode(bytes);
      if (message != null && !message.target().equals(EventMessage.ALL)) {
        refusedTarget(member, reason, message, application);
      } else if (application) {
        queues.add(
            member.name(), bytes.length, message == null ? () -> bytes : () -> forOldMember(bytes));
      }
    }
  }

  private byte[] forOldMember(byte[] bytes) {
    return old.encode(EventMessage.decode(bytes).toEnvelope(node.config().name()));
  }

  private void refusedTarget(
      Node member, Refusal reason, EventMessage message, boolean application) {
    var event = message.name();
    var target = message.target();
    if (target.equals(EventMessage.ONE_MEMBER)
        || target.equalsIgnoreCase(member.tags().get(ServiceTags.APP))) {
      missedTarget(member, reason, event);
    } else if (application) {
      queues.unlessGoProgram(member.name(), event.length(), it -> missedTarget(it, reason, event));
    }
  }

  private void missedTarget(Node member, Refusal reason, String event) {
    losses.lost(
        Outcome.UNSENT,
        1,
        "Member {} did not get cluster event '{}', which has a target: {}",
        member.name(),
        event,
        reason == Refusal.NO_CHANNELS
            ? "it is a Go program, or runs an older version that would pass it on to everybody"
            : "it has no cluster events; see memberlist.cluster-events.enabled");
  }
}
