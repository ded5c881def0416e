package io.memberlist.internal.channel;

import io.memberlist.Node;
import io.memberlist.NodeState;
import io.memberlist.channel.Gap;
import io.memberlist.internal.channel.Recipients.Named;
import io.memberlist.internal.log.LogEvent.Level;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Tells members that return of the senders that ended while they were away. A member that was out
 * of a sender's reach from its first message to its end has no link that could end in a gap.
 */
final class Witness {

  static final String CHANNEL = "memberlist.witness";

  /** How many absences, and how many links, are remembered. The oldest are forgotten first. */
  private static final int MOST_REMEMBERED = 1024;

  /**
   * A member is out of reach before it is suspected, and not every sender sees it return at once.
   */
  private static final long MARGIN_NANOS = TimeUnit.SECONDS.toNanos(30);

  private static final long STILL_AWAY = Long.MAX_VALUE;

  private record Absence(long from, long until) {

    boolean mayHaveMissed(EndedLink link) {
      return link.lastMessageAt() >= from - MARGIN_NANOS
          && link.lastMessageAt() - MARGIN_NANOS <= until;
    }
  }

  private record Key(long session, String channel) {}

  private final ChannelSession session;
  private final ChannelHost host;
  private final Map<String, Absence> absences = new LinkedHashMap<>();
  private final Map<Key, EndedLink> ended = new LinkedHashMap<>();

  Witness(ChannelSession session) {
    this.session = session;
    host = session.host;
  }

  /** Notes that a member is suspected or dead, or reports to one that no longer is. */
  void memberChanged(Node node) {
    var missed = new ArrayList<EndedLink>();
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
        ended.values().stream().filter(absence::mayHaveMissed).forEach(missed::add);
      }
    }
    if (!missed.isEmpty()) { // The caller is the protocol thread, which takes no sender's lock.
      host.execute(() -> missed.forEach(link -> report(link, node.name())));
    }
  }

  /** Notes the end of a link, and reports it to the members that have just returned. */
  void linkEnded(EndedLink link) {
    var returned = new ArrayList<String>();
    synchronized (this) {
      remember(ended, new Key(link.session(), link.channel()), link);
      absences.forEach(
          (name, absence) -> {
            if (absence.until != STILL_AWAY && absence.mayHaveMissed(link)) {
              returned.add(name);
            }
          });
    }
    if (!returned.isEmpty()) {
      host.execute(() -> returned.forEach(name -> report(link, name)));
    }
  }

  private void report(EndedLink link, String member) {
    if (!member.equals(link.sender()) && !member.equals(host.localName())) {
      session.sender().send(CHANNEL, new Named(List.of(member)), link.encode(host.uptime()));
    }
  }

  /** Takes another member's report, and turns it into a gap if the link is news here. */
  void reported(String witness, byte[] report, Predicate<EndedLink> known) {
    EndedLink link;
    try {
      link = EndedLink.decode(report, host.uptime());
    } catch (IllegalArgumentException e) {
      Pings.malformed("report", e, host);
      return;
    }
    var lane = session.lanes.get(link.channel());
    if (lane != null && link.lastMessageAt() >= 0 && !known.test(link) && isNew(link)) {
      var reason = "it ended while this node was out of its reach, as " + witness + " has seen";
      lane.addGap(new Gap(link.sender(), Gap.Cause.SENDER_FAILED), Level.WARN, reason);
      lane.wake();
    }
  }

  private synchronized boolean isNew(EndedLink link) {
    var key = new Key(link.session(), link.channel());
    boolean isNew = !ended.containsKey(key);
    if (isNew) {
      remember(ended, key, link);
    }
    return isNew;
  }

  private static <K, V> void remember(Map<K, V> oldestFirst, K key, V value) {
    oldestFirst.remove(key);
    oldestFirst.put(key, value);
    if (oldestFirst.size() > MOST_REMEMBERED) {
      oldestFirst.remove(oldestFirst.keySet().iterator().next());
    }
  }
}
