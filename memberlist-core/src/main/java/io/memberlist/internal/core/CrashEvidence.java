package io.memberlist.internal.core;

import io.memberlist.NodeState;
import io.memberlist.internal.table.MemberRecord;
import io.memberlist.internal.wire.Dead;
import java.util.HashSet;
import java.util.Set;

/**
 * Whether a refused connection shows that a process is gone ({@code detection.crashEvidence}). A
 * node that is heard from in spite of a refusal is not judged this way again. After several such
 * nodes nobody is: a firewall is in the way.
 */
final class CrashEvidence {

  private static final int FIREWALL = 3;

  /** Members told of a crash directly; beyond that, gossip is as good. */
  static final int MOST_TOLD = 128;

  private final Prober prober;
  private final Self self;
  private final Set<String> misleading = new HashSet<>();

  CrashEvidence(Prober prober) {
    this.prober = prober;
    self = prober.self;
  }

  /** Whether a refused connection says that the process is gone. */
  boolean provesCrash(String name) {
    return self.config.detection().crashEvidence()
        && misleading.size() < FIREWALL
        && !misleading.contains(name);
  }

  /** A connection was refused, but the member answers pings. */
  void answersThoughRefused(String name) {
    misleading.removeIf(known -> self.table.find(known) == null);
    misleading.add(name);
  }

  /**
   * A suspect is gone. The others are told directly, since a member that misses the rumour would
   * have to detect the failure itself.
   */
  void crashed(String name, int incarnation, String evidence, long now) {
    prober.task.sent();
    if (prober.membership.crashed(name, incarnation, evidence, now)) {
      var verdict = new Dead(incarnation, name, self.name);
      for (var member : self.table.random(MOST_TOLD, this::alive)) {
        prober.broadcasts.bare(member.info().address(), member.name(), false, verdict);
      }
    }
  }

  private boolean alive(MemberRecord member) {
    return member.state() == NodeState.ALIVE && !self.is(member);
  }
}
