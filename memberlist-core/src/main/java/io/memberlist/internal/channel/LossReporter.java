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

/**
 * Tells members of senders that they may never have heard. A member that was out of a sender's
 * reach from its first message to its end has no link that could end in a gap.
 *
 * <p>A witness passes on the introductions of senders that cannot reach a member. To a member that
 * returns, it repeats those, and reports its own links that have ended meanwhile.
 */
final class LossReporter {

  static final String REPORTS = "memberlist.witness";
  static final String INTRODUCTIONS = "memberlist.introductions";

  /** How many absences, and how many links, are remembered. The oldest are forgotten first. */
  static final int MOST_REMEMBERED = 1024;

  /**
   * A member is out of reach before it is suspected, and not every sender sees it return at once.
   */
  private static final long MARGIN_NANOS = TimeUnit.SECONDS.toNanos(30);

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

  /** Returns whether a channel carries reports. The end of its senders means nothing. */
  static boolean owns(String channel) {
    return channel.equals(REPORTS) || channel.equals(INTRODUCTIONS);
  }

  /** Notes that a member is suspected or dead, or reports to one that no longer is. */
  void memberChanged(Node node) {
    var missed = new ArrayList<LinkReport>();
    long now = host.uptime();
    synchronized (this) {
      var absence = absences.get(node.name());
      boolean wasAway = absence != null && absence.until == STILL_AWAY;
      if (node.state() == NodeState.LEFT) {
        absences.remove(node.name());
      } else if (node.state() != NodeState.ALIVE && !wasAway) {
        remember(absences, node.name(), new Absence(now, STILL_AWAY));
      } else if (node.state() == NodeState.ALIVE && absence != null && wasAway) {
        absences.put(node.name(), new Absence(absence.from, now));
        links.values().stream().filter(absence::mayHaveMissed).forEach(missed::add);
      }
    }
    logIfForgot();
    if (!missed.isEmpty()) { // The caller is the protocol thread, which takes no sender's lock.
      host.execute(() -> missed.forEach(link -> report(link, node.name())));
    }
  }

  /** Notes the end of a link, and reports it to the members that have just returned. */
  void linkEnded(LinkReport link) {
    var returned = new ArrayList<String>();
    synchronized (this) {
      remember(links, link.key(), link);
      absences.forEach(
          (name, absence) -> {
            if (absence.until != STILL_AWAY && absence.mayHaveMissed(link)) {
              returned.add(name);
            }
          });
    }
    logIfForgot();
    if (!returned.isEmpty()) {
      host.execute(() -> returned.forEach(name -> report(link, name)));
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

  /** Takes a witness's report, or a sender's request to pass an introduction on. */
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

  /** A witness that was cut off has taken all senders for dead, so a listed one is asked first. */
  private void ended(LinkReport link, String reason) {
    var state = host.node(link.sender()).map(Node::state).orElse(NodeState.DEAD);
    if ((state == NodeState.ALIVE || state == NodeState.SUSPECT) && !session.knows(link)) {
      expected.add(link, () -> missed(link, reason));
    } else {
      missed(link, reason);
    }
  }

  /**
   * A receiver that is not in the member table may have been away since before this node started.
   * It is told when it appears, because a message for each name that a peer makes up has no bound.
   */
  private void passOn(LinkReport link) {
    var receiver = link.receiver();
    boolean unknown = host.node(receiver).isEmpty();
    synchronized (this) {
      remember(links, link.key(), link);
      if (unknown) {
        var earlier = absences.get(receiver);
        long from = Math.min(link.lastMessageAt(), earlier == null ? STILL_AWAY : earlier.from);
        remember(absences, receiver, new Absence(from, STILL_AWAY));
      }
    }
    if (!unknown || host.node(receiver).isPresent()) { // It may have appeared meanwhile.
      report(link, receiver);
    }
  }

  /** Reports a gap, if the link is news here and has had a message since this node started. */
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
      remember(links, key, link);
    }
    return isNew;
  }

  private <K, V> void remember(Map<K, V> oldestFirst, K key, V value) {
    oldestFirst.remove(key);
    oldestFirst.put(key, value);
    if (oldestFirst.size() > MOST_REMEMBERED) {
      oldestFirst.remove(oldestFirst.keySet().iterator().next());
      host.count(Metric.CHANNEL_FORGOTTEN, 1);
      forgot = true;
    }
  }

  /** Logs once the lock has been released. */
  private void logIfForgot() {
    if (forgot) {
      forgot = false;
      var text = " absent members and ended senders, and cannot report older ones to other members";
      host.log().log(Level.INFO, "Channels remember the latest " + MOST_REMEMBERED + text);
    }
  }
}
