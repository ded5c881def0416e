package io.memberlist.internal.channel;

import io.memberlist.Node;
import io.memberlist.NodeState;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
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

  /** The lanes on which a check waits, so that checks cannot pile up behind a slow handler. */
  private final Set<Lane> asking = ConcurrentHashMap.newKeySet();

  private volatile long checkedAt = Link.NEVER;

  RestartCheck(ChannelSession session) {
    this.session = session;
  }

  void memberChanged(Node member) {
    if (!isListed(member)) {
      startedBy.remove(member.name());
    } else if (!session.lanes.isEmpty()) {
      startedBy.putIfAbsent(member.name(), session.host.uptime());
    }
  }

  /**
   * Notes the members that were there before. Each is looked up again while its entry is locked,
   * because the node's thread may have reported a change since the list was read.
   */
  void channelOpened() {
    for (var member : session.host.allNodes()) {
      long now = session.host.uptime();
      startedBy.compute(
          member.name(),
          (name, known) ->
              session.host.node(name).filter(RestartCheck::isListed).isPresent()
                  ? Objects.requireNonNullElse(known, now)
                  : null);
    }
  }

  /** Asks the members that may send on any channel who they are. */
  void outOfTouch() {
    long now = session.host.uptime();
    if (checkedAt <= now - INTERVAL_NANOS) {
      checkedAt = now;
      session.openLanes().stream().filter(asking::add).forEach(lane -> lane.run(() -> ask(lane)));
    }
  }

  private void ask(Lane lane) {
    asking.remove(lane);
    for (var member : session.host.allNodes()) {
      var name = member.name();
      if (isListed(member)
          && !name.equals(session.host.localName())
          && (session.hasLinkFrom(name, lane.name, 0) || lane.maySend(member))) {
        session.sender().askForSession(name);
      }
    }
  }

  /** Takes a new answer of a member, which may show that it has been restarted. */
  void answered(String name) {
    var known = startedBy.get(name);
    var peer = session.sender().peer(name);
    var answer = peer == null ? null : peer.lastAnswer();
    long now = session.host.uptime();
    if (known != null
        && answer != null
        && answer.startedAfter() > known
        && startedBy.replace(name, known, now)
        && !reportIfAbsent(name, answer)) {
      session.host.scheduleAt(now + Departures.FIND_OUT_NANOS, () -> reportIfAbsent(name, answer));
    }
  }

  private boolean reportIfAbsent(String name, Peer.Answer answer) {
    boolean absent = answer.startedAfter() < checkedAt + LATEST_START_NANOS;
    if (absent) {
      var member = session.host.node(name).filter(RestartCheck::isListed);
      member.ifPresent(node -> Departures.restarted(node, answer.session(), session));
    }
    return absent;
  }

  private static boolean isListed(Node member) {
    return member.state() == NodeState.ALIVE || member.state() == NodeState.SUSPECT;
  }
}
