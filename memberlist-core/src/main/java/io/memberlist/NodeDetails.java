package io.memberlist;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the local node has observed about a member.
 *
 * @param node the member
 * @param lastAck when it last answered a direct ping; null if it never has
 * @param failedProbes the number of consecutive unanswered probes
 * @param streamOnly whether the last probe was answered over the stream only
 * @param accusers names of the nodes that could not reach it; empty unless suspected
 * @param suspicionDeadline when it is currently due to be declared dead; null unless suspected
 */
public record NodeDetails(
    Node node,
    @Nullable Instant lastAck,
    int failedProbes,
    boolean streamOnly,
    List<String> accusers,
    @Nullable Instant suspicionDeadline) {
  /** Creates an instance with a defensive copy of the list. */
  public NodeDetails {
    accusers = List.copyOf(accusers);
  }
}
