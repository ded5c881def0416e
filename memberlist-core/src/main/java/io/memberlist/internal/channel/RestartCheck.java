package io.memberlist.internal.channel;

import io.memberlist.Node;
import io.memberlist.NodeState;
import io.memberlist.internal.table.NodeInfo;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Detects members that restarted under the same name while this node was paused or unreachable, or
 * suspected them. The member list does not show that the old process ended, although its last
 * messages for this node may have been lost.
 */
final class RestartCheck {

  /**
   * The minimum time between checks of all members. One pause of this node triggers several: when
   * it notices the pause, and whenever it learns that others suspected it. One check is enough.
   */
  private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

  /**
   * A member's restart is reported as possible message loss if it happened no later than this long
   * after this node recovered from a pause or network outage. A later restart is reported only if
   * the member was suspected; otherwise this node is assumed to have seen the old process leave or
   * be declared dead.
   */
  private static final long LATEST_START_NANOS = TimeUnit.SECONDS.toNanos(10);

  private static final long STILL_SUSPECTED = Long.MAX_VALUE;

  /**
   * A task that asks a member, or all members if null, whether it has restarted. The task runs in
   * the queue of a channel's handler, because it asks the handler which members may send messages.
   */
  private record Check(HandlerQueue handlerQueue, @Nullable String member) {}

  private final ChannelSession session;

  /**
   * For each alive or suspected member, a time at which it was already running. If its uptime shows
   * a later start, it has restarted. The map is filled only once a channel is open.
   */
  private final Map<String, Long> startedBy = new ConcurrentHashMap<>();

  /** For each member, when its latest suspicion ended, or {@code STILL_SUSPECTED}. */
  private final Map<String, Long> suspectedUntil = new ConcurrentHashMap<>();

  /**
   * For each member that restarted while suspected, the id of the new process (the successor), once
   * that restart has been reported as possible message loss. This prevents duplicate reports.
   */
  private final Map<String, Long> reportedSuccessors = new ConcurrentHashMap<>();

  /** The members that have been without the tag {@link NodeInfo#LIFE_TAG} since they joined. */
  private final Set<String> untagged = ConcurrentHashMap.newKeySet();

  /**
   * The restart checks that are queued but have not begun. They share a queue with the calls to a
   * channel's handler, so without this set duplicates would pile up behind a slow handler.
   */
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
      untagged.remove(name);
    } else if (!session.handlerQueues.isEmpty()) {
      long now = session.host.uptime();
      startedBy.putIfAbsent(name, now);
      noteTag(member);
      if (member.state() == NodeState.SUSPECT) {
        suspectedUntil.put(name, STILL_SUSPECTED);
      } else if (suspectedUntil.replace(name, STILL_SUSPECTED, now)) {
        check(name);
      }
    }
  }

  /**
   * Records that the current members are running by now, so that a later start reveals a restart.
   * Each is looked up again while its entry is locked, because the protocol thread may have
   * reported a membership change since the list was read.
   */
  void channelOpened() {
    for (var member : session.host.allNodes()) {
      long now = session.host.uptime();
      noteTag(member);
      startedBy.compute(
          member.name(),
          (name, known) ->
              session.host.node(name).filter(RestartCheck::isListed).isPresent()
                  ? Objects.requireNonNullElse(known, now)
                  : null);
    }
  }

  private void noteTag(Node member) {
    if (isListed(member) && !member.tags().containsKey(NodeInfo.LIFE_TAG)) {
      untagged.add(member.name());
    }
  }

  /**
   * Returns whether only the member itself can tell that it has restarted. The member list shows a
   * restart if both processes have the tag of a life.
   */
  boolean mayRestartUnseen(Node member) {
    return untagged.contains(member.name()) || !member.tags().containsKey(NodeInfo.LIFE_TAG);
  }

  /**
   * Checks whether members restarted while this node was paused or unreachable. Each member that
   * may send messages to this node is asked for its uptime.
   */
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
    boolean anyTagged = false;
    for (var member : members) {
      var name = member.name();
      if (isListed(member)
          && !name.equals(host.localName())
          && (session.hasLinkFrom(name, handlerQueue.name, 0) || handlerQueue.maySend(member))) {
        if (mayRestartUnseen(member)) {
          session.sender().askForSession(name);
        } else {
          anyTagged = true;
        }
      }
    }
    if (anyTagged && check.member == null) {
      // The gossip with a new tag may have died out meanwhile.
      session.memberPolling.catchUp(checkedAt);
    }
  }

  /**
   * Checks whether the uptime in a member's latest answer to a ping shows a restart. Reports
   * possible message loss if the member restarted while it was suspected, or while this node was
   * paused or unreachable.
   */
  void answered(String name) {
    var known = startedBy.get(name);
    var peer = session.sender().peer(name);
    var answer = peer == null ? null : peer.lastAnswer();
    if (known == null || answer == null || answer.startedAfter() <= known) {
      return;
    }
    if (!wasAbsent(answer) && reportIfSuspected(name, answer)) {
      // Leave startedBy unchanged, so that the member's restart can be reported again if this node
      // later learns that it was itself paused or unreachable. A channel's handler may ignore the
      // first report and act only once that outage is known (see EvictionChannel.mayHaveEvicted).
      return;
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
