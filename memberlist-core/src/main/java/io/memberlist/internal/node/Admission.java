package io.memberlist.internal.node;

import io.memberlist.Node;
import io.memberlist.NodeState;
import io.memberlist.internal.table.NodeInfo;
import io.memberlist.internal.table.PushPullChecks;
import io.memberlist.internal.wire.PushNodeState;
import io.memberlist.internal.wire.RemoteState;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Decides whether a peer's push/pull is answered. That comes before the response, because a peer
 * that has learned the members can send to them although they never list it.
 *
 * <p>A push/pull does not say which record is its sender's, and proxies change the source address.
 * So a peer is refused if none of the members that it lists is accepted here.
 */
final class Admission {

  /**
   * Why a peer is refused.
   *
   * @param answer the text for the peer, which quotes nothing that a delegate has thrown
   * @param detail the text for this node's log
   */
  record Denial(String answer, String detail) {}

  private final LocalNode localNode;

  Admission(LocalNode localNode) {
    this.localNode = localNode;
  }

  /** Returns why the peer is refused, if it is. Runs on a worker, and may wait for delegates. */
  CompletableFuture<Optional<Denial>> check(RemoteState received) {
    var remote = PushPullChecks.sanitize(received, localNode.config());
    var members = remote.nodes().stream().filter(Admission::isMember).toList();
    var allowed =
        members.stream()
            .filter(member -> localNode.hooks.addressAllowed(member.address()))
            .toList();
    if (allowed.isEmpty() && !members.isEmpty()) {
      var text = "the address " + members.getFirst().address() + " is outside the allowed networks";
      var answer = text + " (cidrs-allowed) of the node that was asked";
      return CompletableFuture.completedFuture(
          Optional.of(new Denial(answer, text + " (cidrs-allowed)")));
    }
    return askAliveDelegate(allowed).thenApply(denial -> denial.or(() -> askMergeDelegate(remote)));
  }

  private static boolean isMember(PushNodeState record) {
    var state = PushPullChecks.state(record);
    return state != null && !state.deadOrLeft();
  }

  private CompletableFuture<Optional<Denial>> askAliveDelegate(List<PushNodeState> members) {
    var hooks = localNode.hooks;
    if (members.isEmpty() || !hooks.hasAliveDelegate()) {
      return CompletableFuture.completedFuture(Optional.empty());
    }
    CompletableFuture<Boolean> admitted =
        localNode.runner.call(
            (protocol, now) -> members.stream().anyMatch(each -> hooks.admits(asAlive(each, now))));
    return localNode
        .runtime
        .resumeOnWorker(admitted, "asking the alive delegate")
        .thenApply(
            any -> any ? Optional.empty() : vetoBy("AliveDelegate", "vetoed by AliveDelegate"));
  }

  private Node asAlive(PushNodeState record, long now) {
    return new NodeInfo(record.name(), record.address(), record.meta(), record.versions())
        .toNode(NodeState.ALIVE, record.incarnation(), localNode.runtime.instant(now), null);
  }

  private Optional<Denial> askMergeDelegate(RemoteState remote) {
    try {
      if (remote.join()) {
        localNode.pushPull.askMergeDelegate(remote);
      }
      return Optional.empty();
    } catch (StreamFailedException veto) {
      return vetoBy("MergeDelegate", veto.reason());
    }
  }

  private static Optional<Denial> vetoBy(String delegate, String detail) {
    var answer = "vetoed by the " + delegate + " of the node that was asked, whose log says why";
    return Optional.of(new Denial(answer, detail));
  }
}
