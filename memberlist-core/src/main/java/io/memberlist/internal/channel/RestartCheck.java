package io.memberlist.internal.channel;

import io.memberlist.Node;
import io.memberlist.NodeState;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Finds the members that were restarted under their names while this node was out of touch. The
 * member list shows nothing of that, although the old process may have had messages for this node.
 */
final class RestartCheck {

  /** A pause and the accusations that it causes are noticed together, and need one check. */
  private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** A successor that starts later than this after an absence follows a leave or a verdict. */
  private static final long LATEST_START_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final ChannelSession session;

  /** A time by which each listed member had started. It is kept only once a channel is open. */
  private final Map<String, Long> startedBy = new ConcurrentHashMap<>();

  private volatile long checkedAt = Link.NEVER;

  RestartCheck(ChannelSession session) {
    this.session = session;
  }

  void memberChanged(Node member) {
    if (member.state() == NodeState.DEAD || member.state() == NodeState.LEFT) {
      startedBy.remove(member.name());
    } else if (!session.lanes.isEmpty()) {
      startedBy.putIfAbsent(member.name(), session.host.uptime());
    }
  }

  /** Asks the members that may send on any channel who they are. */
  void outOfTouch() {
    long now = session.host.uptime();
    if (checkedAt <= now - INTERVAL_NANOS) {
      checkedAt = now;
      session.openLanes().forEach(lane -> lane.run(() -> ask(lane)));
    }
  }

  private void ask(Lane lane) {
    for (var member : session.host.allNodes()) {
      var name = member.name();
      if (startedBy.containsKey(name)
          && !name.equals(session.host.localName())
          && (session.hasLinkFrom(name, lane.name, 0) || lane.maySend(member))) {
        session.sender().askForSession(name);
        answered(name); // A link may have found the new session already.
      }
    }
  }

  /** Reports a member whose latest answer shows that it has been restarted. */
  void answered(String name) {
    var known = startedBy.get(name);
    var peer = session.sender().peer(name);
    var answer = peer == null ? null : peer.lastAnswer();
    if (known != null
        && answer != null
        && answer.startedAfter() > known
        && answer.startedAfter() < checkedAt + LATEST_START_NANOS
        && startedBy.replace(name, known, session.host.uptime())) {
      var member = session.host.node(name);
      member.ifPresent(node -> Departures.restarted(node, answer.session(), session));
    }
  }
}
