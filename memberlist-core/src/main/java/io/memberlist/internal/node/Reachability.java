package io.memberlist.internal.node;

import io.memberlist.Problem;
import io.memberlist.internal.log.LogEvent.Level;
import io.memberlist.internal.wire.Ping;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Notices that the members answer this node but never probe it, because they cannot reach its
 * address or list another node under its name. A member is probed about as often as it probes. Only
 * answered probes count, so neither a lone node nor a whole cluster can have this problem.
 */
final class Reachability {

  private static final int PROBES_UNTIL_UNREACHABLE = 60;

  private final LocalNode localNode;
  private final AtomicInteger unreturnedProbes = new AtomicInteger();
  private volatile long since;

  Reachability(LocalNode localNode) {
    this.localNode = localNode;
  }

  /** Notes that a member has answered one of the regular probes. */
  void onProbeAnswered() {
    int count = unreturnedProbes.incrementAndGet();
    if (count == 1) {
      since = localNode.runtime.nanoTime();
    } else if (count == PROBES_UNTIL_UNREACHABLE) {
      localNode.runtime.logs().probe().log(Level.WARN, text());
    }
  }

  /** Notes a ping in a packet or a stream. One without a name is a search for a seed. */
  void onPing(Ping ping) {
    var name = localNode.config().name();
    if (ping.node().equals(name) && !ping.sourceNode().equals(name)) {
      unreturnedProbes.set(0);
    }
  }

  Optional<Problem> problem() {
    if (unreturnedProbes.get() < PROBES_UNTIL_UNREACHABLE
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
