package io.memberlist.spring.internal.actuate;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.memberlist.spring.event.JoinAbandonedEvent;
import io.memberlist.spring.event.JoinFailedEvent;
import io.memberlist.spring.event.JoinSucceededEvent;
import io.memberlist.spring.event.MemberlistEvent;
import io.memberlist.spring.event.MemberlistFailedEvent;
import io.memberlist.spring.event.NodeEvent;
import io.memberlist.spring.event.NodeLeftEvent;
import io.memberlist.spring.event.NodeRecoveredEvent;
import io.memberlist.spring.event.NodeSuspectedEvent;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Description of a past event.
 *
 * @param sequence its sequence number
 * @param at when it happened
 * @param type name of its class
 * @param node the node it concerns
 * @param address the address of that node
 * @param reason {@code LEFT} or {@code FAILED} for a departure, or the fatal error that stopped the
 *     local node
 * @param accusers the first node known to have suspected it, for a suspicion or recovery
 * @param attempt number of an attempt to join
 * @param contacted other nodes' addresses that answered an attempt to join
 * @param rejoin whether it was a rejoin rather than the initial join
 * @param failures the failure reason for each seed
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record EventDescriptor(
    long sequence,
    String at,
    String type,
    @Nullable String node,
    @Nullable String address,
    @Nullable String reason,
    @Nullable List<String> accusers,
    @Nullable Integer attempt,
    @Nullable Integer contacted,
    @Nullable Boolean rejoin,
    @Nullable Map<String, String> failures) {

  static EventDescriptor of(MemberlistEvent event) {
    var node = event instanceof NodeEvent about ? about.getNode() : null;
    var joined = event instanceof JoinSucceededEvent success ? success : null;
    return new EventDescriptor(
        event.getSequence(),
        IsoInstants.format(Instant.ofEpochMilli(event.getTimestamp())),
        event.getClass().getSimpleName(),
        node == null ? null : node.name(),
        node == null ? null : node.addressText(),
        reason(event),
        accusers(event),
        attempt(event),
        joined == null ? null : joined.getContacted(),
        joined == null ? null : joined.isRejoin(),
        event instanceof JoinFailedEvent failed ? failed.getFailures() : null);
  }

  private static @Nullable String reason(MemberlistEvent event) {
    return switch (event) {
      case NodeLeftEvent left -> left.getReason().name();
      case MemberlistFailedEvent failed -> failed.getCause().toString();
      default -> null;
    };
  }

  private static @Nullable List<String> accusers(MemberlistEvent event) {
    return switch (event) {
      case NodeSuspectedEvent suspected -> suspected.getAccusers();
      case NodeRecoveredEvent recovered -> recovered.getAccusers();
      default -> null;
    };
  }

  private static @Nullable Integer attempt(MemberlistEvent event) {
    return switch (event) {
      case JoinSucceededEvent success when !success.isRejoin() -> success.getAttempt();
      case JoinAbandonedEvent abandoned -> abandoned.getAttempt();
      case JoinFailedEvent failed -> failed.getAttempt();
      default -> null;
    };
  }
}
