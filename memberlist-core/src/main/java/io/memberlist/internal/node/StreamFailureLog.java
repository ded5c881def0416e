package io.memberlist.internal.node;

import io.memberlist.Node;
import io.memberlist.NodeState;
import io.memberlist.internal.log.LogEvent.Level;
import io.memberlist.transport.Address;
import java.time.Duration;
import java.util.Optional;

/**
 * Logs the failures of the streams that the protocol opens. A peer that is stopping, gone or slow
 * is no error, because the failure detector decides whether it has failed.
 */
final class StreamFailureLog {

  /** A member that has stopped or is paused is no longer listed as alive after this time. */
  private static final Duration DETECTION_TIME = Duration.ofSeconds(30);

  private final NodeRuntime runtime;
  private final ProtocolRunner runner;

  StreamFailureLog(NodeRuntime runtime, ProtocolRunner runner) {
    this.runtime = runtime;
    this.runner = runner;
  }

  void pushPull(Address to, StreamFailedException e) {
    if (runtime.isClosed()) {
      return; // this node has closed the stream itself
    }
    var level = e.isUnanswered() || wasStopping(to, e) ? Level.INFO : Level.ERROR;
    runtime.logs().pushPull().log(level, "Push/pull with " + to + " failed: " + e.reason());
    if (e.isUnanswered()) {
      alive(to).ifPresent(member -> warnIfItStaysAlive(to, member, e.reason()));
    }
  }

  void ping(Address to, StreamFailedException e) {
    boolean expected = !e.connected() || e.isUnanswered() || wasStopping(to, e);
    var text = "Stream ping of " + to + " failed: " + e.apiException().getMessage();
    runtime.logs().probe().log(expected || runtime.isClosed() ? Level.DEBUG : Level.ERROR, text);
  }

  /** A node that has left is not told who else leaves. */
  private boolean wasStopping(Address peer, StreamFailedException e) {
    if (!e.wasClosedByPeer()) {
      return false;
    }
    return runner.hasLeft() || member(peer).filter(m -> m.state() != NodeState.LEFT).isEmpty();
  }

  /** Probes use UDP, so they do not notice a member that only TCP fails to reach. */
  private void warnIfItStaysAlive(Address to, Node before, String reason) {
    runtime.scheduleAt(
        runtime.nanoTime() + DETECTION_TIME.toNanos(),
        () -> {
          if (!runner.hasLeft()
              && alive(to).filter(now -> now.incarnation() == before.incarnation()).isPresent()) {
            var text = "Reached %s over UDP but not over TCP (%s); is TCP blocked?";
            runtime.logs().pushPull().log(Level.WARN, text.formatted(before.name(), reason));
          }
        });
  }

  private Optional<Node> alive(Address peer) {
    return member(peer).filter(member -> member.state() == NodeState.ALIVE);
  }

  private Optional<Node> member(Address peer) {
    return Optional.ofNullable(peer.nodeName()).flatMap(runner.view()::node);
  }
}
