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
  static final int MAX_DIRECT_NOTIFICATIONS = 128;

  private final Prober prober;
  private final ProtocolContext context;
  private final Set<String> misleading = new HashSet<>();

  CrashEvidence(Prober prober) {
    this.prober = prober;
    context = prober.context;
  }

  /** Whether a refused connection says that the process is gone. */
  boolean provesCrash(String name) {
    return context.config.detection().crashEvidence()
        && misleading.size() < FIREWALL
        && !misleading.contains(name);
  }

  /** A connection was refused, but the member answers pings. */
  void answersThoughRefused(String name) {
    misleading.removeIf(known -> context.table.find(known) == null);
    misleading.add(name);
  }

  /**
   * A suspect is gone. The others are told directly, since a member that misses the rumour would
   * have to detect the failure itself.
   */
  void crashed(String name, int incarnation, String evidence, long now) {
    prober.task.onSend();
    if (prober.membership.crashed(name, incarnation, evidence, now)) {
      var verdict = new Dead(incarnation, name, context.localName);
      for (var member : context.table.random(MAX_DIRECT_NOTIFICATIONS, this::alive)) {
        prober.broadcasts.bare(member.info().address(), member.name(), false, verdict);
      }
    }
  }

  private boolean alive(MemberRecord member) {
    return member.state() == NodeState.ALIVE && !context.isLocal(member);
  }
}
