package io.memberlist.internal.core;

import io.memberlist.internal.core.Output.StreamResult;
import io.memberlist.internal.core.UnwatchedMembers.Reason;
import io.memberlist.internal.table.MemberRecord;
import io.memberlist.internal.wire.NodeAddress;
import io.memberlist.internal.wire.Ping;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Keeps standing connections to three other members ({@code detection.crashEvidence}). The
 * operating system closes such a connection when the member's process ends, which tells this node
 * at once and costs no traffic. A {@link CrashCheck} then looks for the other signs of a crash.
 *
 * <p>The members form a ring, ordered by the hashes of their names, in which each watches its
 * successors. With three of them, a member usually keeps a watcher when many crash together.
 */
final class NeighbourWatch {

  private static final int WATCHED = 3;

  /** Only so many successors are tried, since a whole cluster of Go programs may refuse. */
  private static final int CANDIDATES = 8;

  /** A connection is replaced at this age, before a NAT forgets it or the peer gives it up. */
  private static final long MAX_AGE_NANOS = Duration.ofMinutes(3).toNanos();

  /** A socket rounds its timeout, so the deadline lies a little beyond the age that is checked. */
  private static final long SLACK_NANOS = Duration.ofSeconds(1).toNanos();

  /** Scatters similar names around the ring. It is odd, so that different hashes stay different. */
  private static final int SPREAD = 0x9E3779B9;

  private record Connection(long streamId, NodeAddress address, long openedAt, Runnable close) {}

  private final Prober prober;
  private final ProtocolContext context;
  private final boolean enabled;
  private final UnwatchedMembers unwatched;
  private final Map<MemberRecord, Connection> connections = new LinkedHashMap<>();
  private final Map<MemberRecord, CrashCheck> checks = new LinkedHashMap<>();
  private final List<MemberRecord> candidates = new ArrayList<>();
  private final List<MemberRecord> wanted = new ArrayList<>();
  private long tableVersion = -1;

  NeighbourWatch(Prober prober) {
    this.prober = prober;
    context = prober.context;
    enabled = context.config.detection().crashEvidence();
    unwatched = new UnwatchedMembers(context.output);
  }

  /** Opens and closes connections so that they lead to the current successors. */
  void update(long now) {
    if (!enabled) {
      return;
    }
    if (tableVersion != context.table.membershipVersion()) {
      tableVersion = context.table.membershipVersion();
      findCandidates();
      unwatched.retainAll(candidates);
    } else if (unwatched.isEmpty() && connections.size() == wanted.size()) {
      return; // nothing has changed, as on almost every tick
    }
    wanted.clear();
    for (var member : candidates) {
      if (wanted.size() < WATCHED && !unwatched.isWaiting(member, now)) {
        wanted.add(member);
      }
    }
    connections.entrySet().removeIf(entry -> closeUnlessWanted(entry.getKey(), entry.getValue()));
    for (var member : wanted) {
      var connection = connections.get(member);
      if (connection == null) {
        connect(member, now);
      } else if (now - connection.openedAt > context.config.tcpTimeout().toNanos() + SLACK_NANOS) {
        unwatched.watchedAgain(member); // the dial would have failed by now
      }
    }
    if (wanted.size() == WATCHED && !unwatched.containsAny(wanted)) {
      // the candidates beyond those that are watched were only tried as substitutes
      unwatched.retainAll(candidates.subList(0, candidates.indexOf(wanted.get(WATCHED - 1))));
    }
  }

  /** Collects the nearest successors, nearest first. */
  private void findCandidates() {
    candidates.clear();
    if (context.left) {
      return;
    }
    for (var member : context.table.records()) {
      int index = candidates.size();
      long distance = distance(member);
      while (index > 0 && distance < distance(candidates.get(index - 1))) {
        index--;
      }
      if (index < CANDIDATES
          && member.isMember()
          && !context.isLocal(member)
          && context.mayPingByStream(member.info())) {
        candidates.add(index, member);
        if (candidates.size() > CANDIDATES) {
          candidates.remove(CANDIDATES);
        }
      }
    }
  }

  private long distance(MemberRecord member) {
    int difference = member.name().hashCode() - context.localName.hashCode();
    return Integer.toUnsignedLong(difference * SPREAD);
  }

  private boolean closeUnlessWanted(MemberRecord member, Connection connection) {
    if (wanted.contains(member) && member.info().address().equals(connection.address)) {
      return false;
    }
    context.acks.abandonStream(connection.streamId);
    connection.close.run();
    return true;
  }

  private void connect(MemberRecord member, long now) {
    if (checks.containsKey(member)) {
      return;
    }
    var address = member.info().address();
    long id = context.acks.registerStream((result, end) -> onConnectionEnded(member, result, end));
    var ping = context.ping(Ping.KEEP_OPEN_SEQ_NO, member.name());
    long deadline = now + MAX_AGE_NANOS + SLACK_NANOS;
    var close = context.output.openStandingConnection(id, address, member.name(), ping, deadline);
    connections.put(member, new Connection(id, address, now, close));
  }

  private void onConnectionEnded(MemberRecord member, StreamResult result, long now) {
    var connection = connections.remove(member);
    if (connection == null
        || context.left
        || !member.isMember()
        || !member.info().address().equals(connection.address)) {
      return;
    }
    if (now - connection.openedAt >= MAX_AGE_NANOS) {
      tableVersion = -1; // disableTcpPingsForNode may answer differently by now
      update(now);
    } else if (result == StreamResult.CLOSED) {
      check(member, now);
    } else {
      // a reset is no sign of a crash: firewalls send it, and a process that ends closes in order
      var reason = result == StreamResult.SUCCESS ? Reason.UNSUPPORTED : Reason.UNREACHABLE;
      unwatched.add(member, reason, now);
    }
  }

  private void check(MemberRecord member, long now) {
    if (!member.probeStats().streamOnly()) { // with UDP blocked, a living member is silent too
      var check = new CrashCheck(prober, member, (found, end) -> onChecked(member, found, end));
      checks.put(member, check);
      check.begin(now);
    }
  }

  private void onChecked(MemberRecord member, CrashCheck.Result result, long now) {
    checks.remove(member);
    if (result == CrashCheck.Result.ANSWERED) {
      unwatched.add(member, Reason.PROXIED, now);
      if (context.config.rejoin().enabled() && !context.left) {
        // The member may also have been restarted so quickly that it was never missed.
        long streamId = context.acks.registerStream((ended, then) -> {});
        context.output.startPushPull(streamId, member.info().address(), member.name());
      }
    } else if (result == CrashCheck.Result.INCONCLUSIVE && member.isMember()) {
      prober.probeOutOfTurn(member, prober.pauseLimit::afterProbe, now);
    }
  }

  /** Ends the crash checks in flight without a verdict. */
  void cancelChecks() {
    checks.values().forEach(CrashCheck::cancel);
    checks.clear();
  }
}
