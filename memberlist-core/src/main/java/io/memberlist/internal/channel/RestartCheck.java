package io.memberlist.internal.channel;

import io.memberlist.Node;
import io.memberlist.NodeState;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Finds the members that were restarted under their names while this node was out of touch or
 * suspected them. The member list shows no end of the old process, which may have had messages for
 * this node.
 */
final class RestartCheck {

  /** A pause and the accusations that it causes are noticed together, and need one check. */
  private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** A successor that starts later than this after an absence follows a leave or a verdict. */
  private static final long LATEST_START_NANOS = TimeUnit.SECONDS.toNanos(10);

  private static final long STILL_SUSPECTED = Long.MAX_VALUE;

  /** A check that waits on a handler queue, of one member or, if that is null, of all. */
  private record Check(HandlerQueue handlerQueue, @Nullable String member) {}

  private final ChannelSession session;

  /** A time by which each listed member had started. It is kept only once a channel is open. */
  private final Map<String, Long> startedBy = new ConcurrentHashMap<>();

  /** When the latest suspicion of a listed member ended. */
  private final Map<String, Long> suspectedUntil = new ConcurrentHashMap<>();

  /** The session of a listed member that was last reported for having replaced a suspect. */
  private final Map<String, Long> reportedSuccessors = new ConcurrentHashMap<>();

  /** Keeps checks from piling up behind a slow handler. */
  private final Set<Check> waiting = ConcurrentHashMap.newKeySet();

  private volatile long checkedAt = Link.NEVER;

  RestartCheck(ChannelSession session) {
    this.session = session;
  }

  void memberChanged(Node member) {
    var name = member.name();
    if (!isListed(member)) {
      startedBy.remove(name);
      suspectedUntil.remove(name);
      reportedSuccessors.remove(name);
    } else if (!session.handlerQueues.isEmpty()) {
      long now = session.host.uptime();
      startedBy.putIfAbsent(name, now);
      if (member.state() == NodeState.SUSPECT) {
        suspectedUntil.put(name, STILL_SUSPECTED);
      } else if (suspectedUntil.replace(name, STILL_SUSPECTED, now)) {
        check(name);
      }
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
      check(null);
    }
  }

  private void check(@Nullable String member) {
    for (var handlerQueue : session.openHandlerQueues()) {
      var check = new Check(handlerQueue, member);
      if (waiting.add(check)) {
        handlerQueue.run(() -> ask(check));
      }
    }
  }

  private void ask(Check check) {
    waiting.remove(check);
    var handlerQueue = check.handlerQueue;
    var host = session.host;
    var members =
        check.member == null ? host.allNodes() : host.node(check.member).stream().toList();
    for (var member : members) {
      var name = member.name();
      if (isListed(member)
          && !name.equals(host.localName())
          && (session.hasLinkFrom(name, handlerQueue.name, 0) || handlerQueue.maySend(member))) {
        session.sender().askForSession(name);
      }
    }
  }

  /** Takes a new answer of a member, which may show that it has been restarted. */
  void answered(String name) {
    var known = startedBy.get(name);
    var peer = session.sender().peer(name);
    var answer = peer == null ? null : peer.lastAnswer();
    if (known == null || answer == null || answer.startedAfter() <= known) {
      return;
    }
    if (!wasAbsent(answer) && reportIfSuspected(name, answer)) {
      return; // startedBy stays, because some handlers care only once an absence is found out too
    }
    long now = session.host.uptime();
    if (startedBy.replace(name, known, now) && !reportIfUnseen(name, answer)) {
      session.host.scheduleAt(
          now + DepartureGaps.FIND_OUT_NANOS, () -> reportIfUnseen(name, answer));
    }
  }

  private boolean wasAbsent(Peer.Answer answer) {
    return answer.startedAfter() < checkedAt + LATEST_START_NANOS;
  }

  private boolean reportIfUnseen(String name, Peer.Answer answer) {
    if (!wasAbsent(answer)) {
      return reportIfSuspected(name, answer);
    }
    report(name, answer);
    return true;
  }

  private boolean reportIfSuspected(String name, Peer.Answer answer) {
    boolean news =
        answer.startedAfter() < suspectedUntil.getOrDefault(name, Link.NEVER)
            && !Objects.equals(reportedSuccessors.put(name, answer.session()), answer.session());
    if (news) {
      report(name, answer);
    }
    return news;
  }

  private void report(String name, Peer.Answer answer) {
    var member = session.host.node(name).filter(RestartCheck::isListed);
    member.ifPresent(node -> DepartureGaps.restarted(node, answer.session(), session));
  }

  private static boolean isListed(Node member) {
    return member.state() == NodeState.ALIVE || member.state() == NodeState.SUSPECT;
  }
}
