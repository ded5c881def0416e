package io.memberlist.internal.channel;

import io.memberlist.Node;
import io.memberlist.NodeState;
import io.memberlist.channel.Gap;
import io.memberlist.internal.channel.LinkReport.Key;
import io.memberlist.internal.channel.Recipients.Named;
import io.memberlist.internal.log.LogEvent.Level;
import io.memberlist.metrics.Metric;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;

/**
 * Tells other members about messages that they may have missed. A member that a sender never
 * reached cannot detect the loss itself.
 *
 * <p>This node passes on two kinds of report: that a sender has messages for a member that it
 * cannot reach (an introduction), and that a sender has stopped or failed. It keeps both kinds, to
 * send them to suspected or dead members once those are alive again.
 */
final class LossReporter {

  static final String REPORTS = "memberlist.witness";
  static final String INTRODUCTIONS = "memberlist.introductions";

  /**
   * The size limit of both {@link #absences} (when members were unreachable) and {@link #links}
   * (reports of messages that they may have missed). The oldest entries are evicted first.
   */
  static final int MOST_REMEMBERED = 1024;

  /**
   * An evicted entry is counted and logged only if it is younger than this, because ordinary
   * deployments fill both maps within days.
   */
  private static final long RECENT_NANOS = TimeUnit.HOURS.toNanos(1);

  /**
   * A member is assumed to have been unreachable from this long before it was suspected or dead
   * until this long after it was alive again, when deciding which messages it may have missed. An
   * outage takes time to detect, and not every sender sees the member return at once.
   */
  private static final long MARGIN_NANOS = TimeUnit.SECONDS.toNanos(30);

  /** A sender that has left may not know the members that joined this long before its shutdown. */
  private static final long UNSEEN_NANOS = TimeUnit.SECONDS.toNanos(5);

  /**
   * A clean shutdown is reported this much later. By then the sender's own frames have arrived, and
   * this node knows the members that were joining at that time.
   */
  private static final long SETTLE_NANOS = TimeUnit.SECONDS.toNanos(2);

  /** About this many members at most report a clean shutdown, so large rollouts stay cheap. */
  private static final int MOST_WITNESSES = 32;

  private static final long WORKER_RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final long STILL_AWAY = Long.MAX_VALUE;

  private record Absence(long from, long until) {

    boolean mayHaveMissed(LinkReport link) {
      return link.lastMessageAt() >= from - MARGIN_NANOS
          && link.lastMessageAt() - MARGIN_NANOS <= until;
    }
  }

  private final ChannelSession session;
  private final ChannelHost host;
  private final Map<String, Absence> absences = new LinkedHashMap<>();
  private final Map<Key, LinkReport> links = new LinkedHashMap<>();
  private final ExpectedLinks expected;
  private volatile boolean forgot;

  LossReporter(ChannelSession session) {
    this.session = session;
    host = session.host;
    expected = new ExpectedLinks(session);
  }

  /**
   * Returns whether this is one of the two internal channels on which members tell each other of
   * messages that they may have missed.
   */
  static boolean owns(String channel) {
    return channel.equals(REPORTS) || channel.equals(INTRODUCTIONS);
  }

  /**
   * Records when a member becomes suspected or dead. When it is alive again, tells it from which
   * senders and on which channels it may have missed messages.
   */
  void memberChanged(Node node) {
    var missed = new ArrayList<LinkReport>();
    long now = host.uptime();
    synchronized (this) {
      var absence = absences.get(node.name());
      boolean wasAway = absence != null && absence.until == STILL_AWAY;
      if (node.state() == NodeState.LEFT) {
        absences.remove(node.name());
      } else if (node.state() != NodeState.ALIVE && !wasAway) {
        remember(absences, node.name(), new Absence(now, STILL_AWAY), Absence::from);
      } else if (node.state() == NodeState.ALIVE && absence != null && wasAway) {
        absences.put(node.name(), new Absence(absence.from, now));
        links.values().stream().filter(absence::mayHaveMissed).forEach(missed::add);
      }
    }
    logIfForgot();
    // Send from a worker: the caller is the protocol thread, which must not take the sender's lock.
    if (!missed.isEmpty()) {
      onWorker(() -> missed.forEach(link -> report(link, node.name())));
    }
  }

  /**
   * Records that a sender has stopped or failed. Members that were suspected or dead around the
   * time of the sender's last message may have missed messages, so this method passes the report to
   * those that are alive again.
   */
  void linkEnded(LinkReport link) {
    var returned = new ArrayList<String>();
    synchronized (this) {
      remember(links, link.key(), link, LinkReport::lastMessageAt);
      absences.forEach((name, absence) -> {
        if (absence.until != STILL_AWAY && absence.mayHaveMissed(link)) {
          returned.add(name);
        }
      });
    }
    logIfForgot();
    if (!returned.isEmpty()) {
      onWorker(() -> returned.forEach(name -> report(link, name)));
    }
  }

  /**
   * Reports a sender that has failed after its leave to the members that have joined since, or
   * shortly before. It may never have heard of them, and they never declare it dead. A node that
   * has left reports nothing, because no sender waits to tell it of a shutdown.
   */
  void failedAfterLeave(LinkReport link, long leftAt) {
    tellNewcomers(link, leftAt - MARGIN_NANOS);
  }

  /**
   * Reports the last messages of a sender that has left and shut down to the members that it may
   * not have known. Those that it knew have a link from it, and ignore the report.
   */
  void closedAfterLeave(LinkReport link) {
    long now = host.uptime();
    long since = now - UNSEEN_NANOS;
    // To a node that has just started itself, all members look like newcomers.
    if (since < 0 || link.lastMessageAt() < since || Channels.isForCoordination(link.channel())) {
      return;
    }
    int members = host.allNodes().size();
    if (members <= MOST_WITNESSES || host.random().nextInt(members) < MOST_WITNESSES) {
      host.scheduleAt(now + SETTLE_NANOS, () -> tellNewcomers(link, since));
    }
  }

  private void tellNewcomers(LinkReport link, long joinedAfter) {
    var since = host.instant(joinedAfter);
    var newcomers =
        host.allNodes().stream()
            .filter(node -> !node.state().deadOrLeft() && node.stateChange().isAfter(since))
            .toList();
    if (!host.hasLeft() && !newcomers.isEmpty()) {
      onWorker(() -> newcomers.forEach(node -> report(link, node.name())));
    }
  }

  /** Tries until there is a worker, because nothing else would repeat these reports. */
  private void onWorker(Runnable reports) {
    if (!host.execute(reports)) {
      host.scheduleAt(host.uptime() + WORKER_RETRY_NANOS, () -> onWorker(reports));
    }
  }

  private void report(LinkReport link, String member) {
    boolean ended = link.hasEnded();
    if ((ended || link.receiver().equals(member))
        && !member.equals(link.sender())
        && !member.equals(host.localName())) {
      var to = new Named(List.of(member));
      session.sender().send(ended ? REPORTS : INTRODUCTIONS, to, link.encode(host.uptime()));
    }
  }

  /**
   * Handles another member's report of messages that may not have arrived. It says that their
   * sender has stopped or failed, or cannot reach this node, or cannot reach a third member. In the
   * last case, this node forwards the report to that member.
   */
  void reported(String from, byte[] report) {
    LinkReport link;
    try {
      link = LinkReport.decode(report, host.uptime());
    } catch (IllegalArgumentException e) {
      Pings.malformed("report", e, host);
      return;
    }
    if (link.hasEnded()) {
      ended(link, "it ended while this node was out of its reach, as " + from + " has seen");
    } else if (link.receiver().equals(host.localName())) {
      expected.add(
          link, () -> missed(link, "it had messages for this node, but has never reached it"));
    } else if (from.equals(link.sender())) {
      passOn(link);
    }
    logIfForgot();
  }

  /**
   * Handles another member's report that a sender has stopped or failed. A sender that is still in
   * this node's member list is pinged before message loss is reported: the other member may have
   * had a network outage itself, and declared all senders dead.
   */
  private void ended(LinkReport link, String reason) {
    var state = host.node(link.sender()).map(Node::state).orElse(NodeState.DEAD);
    if ((state == NodeState.ALIVE || state == NodeState.SUSPECT) && !session.knows(link)) {
      expected.add(link, () -> missed(link, reason));
    } else {
      missed(link, reason);
    }
  }

  /**
   * Tells a receiver, on behalf of a sender that cannot reach it, that messages are waiting. If
   * this node does not know the receiver, the report waits in a bounded map: the receiver may have
   * been unreachable since before this node started, and appear later.
   */
  private void passOn(LinkReport link) {
    var receiver = link.receiver();
    boolean unknown = host.node(receiver).isEmpty();
    synchronized (this) {
      remember(links, link.key(), link, LinkReport::lastMessageAt);
      if (unknown) {
        var earlier = absences.get(receiver);
        long from = Math.min(link.lastMessageAt(), earlier == null ? STILL_AWAY : earlier.from);
        remember(absences, receiver, new Absence(from, STILL_AWAY), Absence::from);
      }
    }
    // Send only to a known node: each name gets a send queue, so made-up names could use unlimited
    // memory. Look an unknown receiver up again, because it may have just joined.
    if (!unknown || host.node(receiver).isPresent()) {
      report(link, receiver);
    }
  }

  /**
   * Tells the channel's handler, once, that messages from the reported sender may have been lost.
   * Does nothing if the messages predate this node's start (a negative {@code lastMessageAt}), or
   * if this node already tracks that sender's message sequence and so detects losses itself.
   */
  private void missed(LinkReport link, String reason) {
    var handlerQueue = session.handlerQueues.get(link.channel());
    if (handlerQueue != null && link.lastMessageAt() >= 0 && !session.knows(link) && isNew(link)) {
      handlerQueue.addGap(new Gap(link.sender(), Gap.Cause.SENDER_FAILED), Level.WARN, reason);
      handlerQueue.wake();
    }
  }

  private synchronized boolean isNew(LinkReport link) {
    var key = new Key(link.session(), link.channel(), LinkReport.ANYBODY);
    boolean isNew = !links.containsKey(key);
    if (isNew) {
      remember(links, key, link, LinkReport::lastMessageAt);
    }
    return isNew;
  }

  private <K, V> void remember(Map<K, V> oldestFirst, K key, V value, ToLongFunction<V> time) {
    oldestFirst.remove(key);
    oldestFirst.put(key, value);
    if (oldestFirst.size() > MOST_REMEMBERED) {
      var oldest = oldestFirst.entrySet().iterator().next();
      if (host.uptime() - time.applyAsLong(oldest.getValue()) < RECENT_NANOS) {
        host.count(Metric.CHANNEL_FORGOTTEN, 1);
        forgot = true;
      }
      oldestFirst.remove(oldest.getKey());
    }
  }

  /**
   * Logs if {@link #remember} has evicted a recent record of an unreachable member or of possibly
   * missed messages. Call this without holding this object's lock.
   */
  private void logIfForgot() {
    if (forgot) {
      forgot = false;
      var text = " absent members and ended senders, and cannot report older ones to other members";
      host.log().log(Level.INFO, "Channels remember the latest " + MOST_REMEMBERED + text);
    }
  }
}
