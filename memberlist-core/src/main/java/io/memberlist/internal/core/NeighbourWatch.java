package io.memberlist.internal.core;

import io.memberlist.internal.table.MemberRecord;
import io.memberlist.internal.table.NodeInfo;
import io.memberlist.internal.wire.Ping;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a stream to one other member open ({@code detection.crashEvidence}). The operating system
 * closes it when that process ends, which says so at once and costs no traffic. All members form a
 * ring in which each watches the next, so everybody is watched by somebody.
 *
 * <p>The end of a stream proves nothing: it only makes the node probe that member now.
 */
final class NeighbourWatch {

  /** How long a stream stands before it is replaced: the ring may have changed. */
  private static final long MAX_AGE = Duration.ofMinutes(1).toNanos();

  /** Members that know nothing of this close the stream as soon as they have answered. */
  private static final long MIN_AGE = Duration.ofSeconds(1).toNanos();

  /** When such members are asked again. They may have been upgraded, or had no room before. */
  private static final long ASK_AGAIN = Duration.ofMinutes(10).toNanos();

  /** While the ring changes, the streams to the former neighbours stay a while. */
  private static final int MAX_STREAMS = 3;

  /**
   * After this many members have closed the stream, the rest are assumed not to support it either.
   */
  private static final int MAX_UNWILLING = 5;

  /** Scatters similar names around the ring. It is odd, so that different hashes stay different. */
  private static final int SPREAD = 0x9E3779B9;

  private final Prober prober;
  private final ProtocolContext context;
  private final boolean enabled;
  private final Set<String> watched = new HashSet<>();
  private final Set<String> unwilling = new HashSet<>();
  private long askAgainAt;
  private long seen = -1;

  NeighbourWatch(Prober prober) {
    this.prober = prober;
    context = prober.context;
    enabled = context.config.detection().crashEvidence();
  }

  /** Watches the neighbour, unless it is watched already. */
  void look(long now) {
    if (!enabled || context.left || watched.size() == MAX_STREAMS) {
      return;
    }
    if (!unwilling.isEmpty() && now - askAgainAt > 0) {
      unwilling.clear();
      seen = -1;
    }
    if (seen != context.table.version()) {
      seen = context.table.version();
      unwilling.removeIf(this::gone);
      var next = unwilling.size() < MAX_UNWILLING ? neighbour() : null;
      if (next != null && !watched.contains(next.name())) {
        watch(next.info(), now);
      }
    }
  }

  private boolean gone(String name) {
    var member = context.table.find(name);
    return member == null || !member.isMember();
  }

  private @Nullable MemberRecord neighbour() {
    MemberRecord nearest = null;
    long least = Long.MAX_VALUE;
    for (var member : context.table.records()) {
      long distance =
          Integer.toUnsignedLong(
              (member.name().hashCode() - context.localName.hashCode()) * SPREAD);
      if (distance < least
          && member.isMember()
          && !context.isLocal(member)
          && !unwilling.contains(member.name())
          && context.mayPingByStream(member.info())) {
        nearest = member;
        least = distance;
      }
    }
    return nearest;
  }

  private void watch(NodeInfo member, long now) {
    long latest = now + MAX_AGE;
    watched.add(member.name());
    long id = context.acks.beginStream((result, end) -> ended(member, now, end));
    var ping = context.ping(Ping.KEEP_OPEN_SEQ_NO, member.name());
    context.output.startStreamPing(id, member.address(), member.name(), ping, latest);
  }

  private void ended(NodeInfo member, long began, long now) {
    watched.remove(member.name());
    seen = -1;
    if (now - began >= MAX_AGE) {
      look(now);
      return;
    }
    if (now - began < MIN_AGE) {
      if (unwilling.isEmpty()) {
        askAgainAt = now + ASK_AGAIN;
      }
      unwilling.add(member.name());
    } else {
      prober.checkNow(member, now);
    }
  }
}
