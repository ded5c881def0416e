package io.memberlist.internal.node;

import io.memberlist.Problem;
import io.memberlist.internal.log.LogEvent.Level;
import io.memberlist.internal.wire.Ping;
import java.util.Optional;

/**
 * Notices that the members answer this node but never probe it, because they cannot reach its
 * address or list another node under its name. Only answered probes count, so neither a lone node
 * nor a whole cluster can have this problem.
 */
final class Reachability {

  /** A node counts as unreachable once so many of the pings that it expects have not come. */
  private static final int MISSED_PINGS = 60;

  private final LocalNode localNode;
  private long returnedProbes;
  private long unreturnedProbes;
  private long pings;
  private long since;

  Reachability(LocalNode localNode) {
    this.localNode = localNode;
  }

  /** Notes that a member has answered one of the regular probes. */
  synchronized void onProbeAnswered() {
    if (++unreturnedProbes == 1) {
      since = localNode.runtime.nanoTime();
    } else if (unreturnedProbes == limit()) {
      localNode.runtime.logs().probe().log(Level.WARN, text());
    }
  }

  /** Notes a ping in a packet or a stream. One without a name is a search for a seed. */
  synchronized void onPing(Ping ping) {
    var name = localNode.config().name();
    if (ping.node().equals(name) && !ping.sourceNode().equals(name)) {
      pings++;
      returnedProbes += unreturnedProbes;
      unreturnedProbes = 0;
    }
  }

  /** A node whose members have a longer probe interval expects fewer pings than it sends. */
  private long limit() {
    return MISSED_PINGS * Math.max(1, returnedProbes / Math.max(1, pings));
  }

  synchronized Optional<Problem> problem() {
    if (unreturnedProbes < limit()
        || localNode.runner.hasLeft()
        || localNode.runner.view().numMembers() <= 1) {
      return Optional.empty();
    }
    return Optional.of(
        new Problem(Problem.Code.UNREACHABLE, text(), localNode.runtime.instant(since)));
  }

  private String text() {
    return "The members answer this node, but none probes it, so it misses their messages. If they"
        + " cannot reach "
        + localNode.runner.view().local().addressText()
        + ", set advertiseNetwork (memberlist.advertise-network). If another node has its name,"
        + " give each a unique one (memberlist.name)";
  }
}
