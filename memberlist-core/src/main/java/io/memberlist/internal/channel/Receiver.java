package io.memberlist.internal.channel;

import io.memberlist.Node;
import io.memberlist.NodeState;
import io.memberlist.internal.channel.Frame.Data;
import io.memberlist.internal.channel.Frame.Receipt;
import io.memberlist.internal.channel.Frame.Status;
import io.memberlist.internal.log.LogEvent.Level;
import io.memberlist.metrics.Metric;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Receives a node's channel messages, on one link (a message sequence) per sender and channel. It
 * acknowledges data on the thread that received it, and reports possible message loss when a sender
 * goes away without having closed its link.
 */
final class Receiver {

  static final int MAX_LINKS = 16_384;

  /**
   * The record of what one sender has delivered on one channel may be forgotten after this long
   * without traffic. That causes no duplicates, because a sender retransmits a message for at most
   * a minute.
   */
  private static final long FORGET_AFTER_NANOS = TimeUnit.MINUTES.toNanos(10);

  private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  /**
   * After this many ticks (10 s) without expected data, the sender counts as failed. A running
   * sender would have sent more data, or announced after 2 s that it is idle on that channel.
   */
  private static final int MAX_QUIET_TICKS = 40;

  /**
   * The time-out (60 s) after which an idle sender counts as failed if it is not in the member
   * table (all known nodes, even dead ones). If the sender is alive and this node only missed its
   * join, an exchange of member tables adds it within that time.
   */
  private static final int MAX_QUIET_TICKS_IF_UNKNOWN = 240;

  /**
   * The time-out (1.75 s) for a sender that has left the cluster. Such a sender sends a keep-alive
   * twice a second until it closes its links.
   */
  private static final int MAX_QUIET_TICKS_AFTER_LEAVE = 7;

  /**
   * For up to this long after a sender's message sequence on a channel has closed or failed, news
   * that the sender is dead or has left is not reported as message loss: the channel's handler has
   * already been told that it stopped or failed. Later news is assumed to be about a new process
   * with the same name.
   */
  private static final long VERDICT_NANOS = TimeUnit.SECONDS.toNanos(30);

  private final ChannelHost host;
  private final long session;
  private final Map<String, HandlerQueue> handlerQueues;
  private final Reassembly.Budget budget;
  private final Map<Long, InboundLink> links = new LinkedHashMap<>();

  /**
   * The incoming message sequences (links) by sender name: those opened since the sender's latest
   * start, and those from before a restart that delayed data has reopened.
   */
  private final Map<String, Set<InboundLink>> bySender = new HashMap<>();

  /**
   * The incoming message sequences (links) that each timer tick checks for having been silent too
   * long. The value is true if the sender has left the cluster.
   */
  private final Map<InboundLink, Boolean> awaited = new LinkedHashMap<>();

  private final Set<HandlerQueue> queuesToWake = new LinkedHashSet<>();
  private final List<LinkReport> justEnded = new ArrayList<>();
  private final Set<String> sendersInDoubt = new LinkedHashSet<>();
  private final Consumer<LinkReport> onEnded;
  private final Consumer<String> askForSession;
  private boolean ticking;
  private long forgotAt;

  Receiver(
      ChannelHost host,
      long session,
      Map<String, HandlerQueue> handlerQueues,
      Consumer<LinkReport> onEnded,
      Consumer<String> askForSession) {
    this.host = host;
    this.session = session;
    this.handlerQueues = handlerQueues;
    this.onEnded = onEnded;
    this.askForSession = askForSession;
    budget = new Reassembly.Budget(host.backlogBytes());
  }

  /** Handles incoming channel data, and returns the acknowledgement to send back. */
  Receipt receive(Data data) {
    long now = host.uptime();
    if (data.peerSession() != session || data.channel().isEmpty()) {
      return new Receipt(Status.ACCEPTED, session, now, 0, 0);
    }
    var receipt = receiveOnLink(data, now);
    if (receipt == null) {
      host.count(Metric.PACKETS_DROPPED_BUSY, 1);
      var text = "Channel messages have to wait: this node receives on " + MAX_LINKS + " links";
      host.log().log(Level.WARN, text);
      return new Receipt(Status.BUSY, session, now, data.link(), 0);
    }
    if (receipt.status() == Status.BUSY) {
      host.count(Metric.CHANNEL_BUSY, 1);
      var text = " makes its senders wait, because messages arrive faster than they are handled";
      host.log().log(Level.INFO, "Channel " + data.channel() + text);
    }
    afterChange();
    return receipt;
  }

  private synchronized @Nullable Receipt receiveOnLink(Data data, long now) {
    var link = links.get(data.link());
    boolean isNew = link == null;
    if (link == null && (link = open(data, now)) == null) {
      return null;
    }
    var handlerQueue = handlerQueues.get(link.channel);
    if (handlerQueue == null) {
      return new Receipt(link.refuse(data, now), session, now, data.link(), link.next());
    }
    queuesToWake.add(handlerQueue);
    boolean wasOpenEnded = link.isOpenEnded();
    var status = link.receive(data, handlerQueue, now);
    if (wasOpenEnded && !link.isOpenEnded() && !LossReporter.owns(link.channel)) {
      justEnded.add(link.asReport());
    }
    if ((isNew || !wasOpenEnded) && link.isOpenEnded()) {
      verifySender(link);
    }
    if (!wasOpenEnded || !awaited.containsKey(link)) {
      awaited.put(link, hasLeft(link.sender));
    }
    return new Receipt(status, session, now, data.link(), link.next());
  }

  /**
   * Registers a new or reopened incoming message sequence (link), and queues a check of whether its
   * sender has restarted. A stalled relay may have delivered the old process's data long after a
   * restart. Possible message loss must then be reported, and only asking the sender reveals that.
   */
  private void verifySender(InboundLink link) {
    bySender.computeIfAbsent(link.sender, sender -> new LinkedHashSet<>()).add(link);
    if (!link.superseded && !LossReporter.owns(link.channel)) {
      sendersInDoubt.add(link.sender);
    }
  }

  private boolean hasLeft(String sender) {
    return host.node(sender).map(node -> node.state() == NodeState.LEFT).orElse(false);
  }

  private @Nullable InboundLink open(Data data, long now) {
    if (now - forgotAt > FORGET_AFTER_NANOS / 10) {
      forgotAt = now;
      forgetIdleLinks(now);
    }
    if (links.size() >= MAX_LINKS) {
      return null;
    }
    var siblings = bySender.computeIfAbsent(data.sender(), sender -> new LinkedHashSet<>());
    var others = siblings.stream().filter(each -> each.senderSession != data.session()).toList();
    var link = new InboundLink(data, budget);
    link.endedChannels =
        others.stream()
            .filter(InboundLink::isOpenEnded)
            .map(other -> other.channel)
            .distinct()
            .toList();
    for (var other : others) {
      fail(other, "it has been restarted");
      siblings.remove(other);
    }
    links.put(data.link(), link);
    siblings.add(link);
    return link;
  }

  /**
   * Removes the incoming message sequences (links) that have been silent for a long time. Links
   * that are still open are kept unless {@link #MAX_LINKS} is reached, so that a later failure of
   * their sender is still reported.
   */
  private void forgetIdleLinks(long now) {
    boolean full = links.size() >= MAX_LINKS;
    Predicate<InboundLink> idle =
        link -> now - link.heardAt > FORGET_AFTER_NANOS && (full || !link.isOpenEnded());
    links.values().removeIf(idle);
    bySender.values().forEach(siblings -> siblings.removeIf(idle));
    bySender.values().removeIf(Set::isEmpty);
  }

  /**
   * Tells a newly opened channel's handler if messages were discarded because they arrived before
   * it was open.
   */
  void opened(HandlerQueue handlerQueue) {
    synchronized (this) {
      for (var link : links.values()) {
        if (link.channel.equals(handlerQueue.name)) {
          link.reportSkipped(handlerQueue);
        }
      }
    }
    handlerQueue.wake();
  }

  /**
   * Applies a member's new state to the message sequences (links) from it; they fail if it was
   * declared dead. Returns true if the member announced itself as alive while it has an open link.
   * The caller must then check for a restart, as the announcement may come from a new process.
   */
  boolean memberChanged(Node node) {
    boolean inDoubt = false;
    synchronized (this) {
      for (var link : bySender.getOrDefault(node.name(), Set.of())) {
        if (node.state() == NodeState.ALIVE) {
          link.endedAt = Link.NEVER;
        }
        if (!link.isOpenEnded()) {
          continue;
        }
        if (node.state() == NodeState.DEAD) {
          fail(link, "it has been declared dead");
        } else {
          link.quietTicks = 0;
          awaited.put(link, node.state() == NodeState.LEFT);
          inDoubt |= node.state() == NodeState.ALIVE;
        }
      }
    }
    afterChange();
    return inDoubt;
  }

  /**
   * Returns whether this node has the incoming message sequence (link) that {@code other}
   * describes: one on the same channel, from the same sender with no restart in between.
   */
  synchronized boolean knows(LinkReport other) {
    return bySender.getOrDefault(other.sender(), Set.of()).stream()
        .anyMatch(
            link -> link.senderSession == other.session() && link.channel.equals(other.channel()));
  }

  /**
   * Returns whether the sender has a message sequence (link) to this node on the channel that is
   * open or has ended recently. Such a link tells the channel's handler of the sender's failure or
   * shutdown, so no other report is needed.
   *
   * @param successor the id of the sender's new process after a restart, or 0. A link from that
   *     process counts only if its first data revealed the restart, and the old process was then
   *     reported as failed on this channel.
   */
  synchronized boolean hasLinkFrom(String sender, String channel, long successor) {
    long since = host.uptime() - VERDICT_NANOS;
    return bySender.getOrDefault(sender, Set.of()).stream()
        .anyMatch(
            link ->
                link.senderSession == successor
                    ? link.endedChannels.contains(channel)
                    : link.channel.equals(channel) && (link.isOpenEnded() || link.endedAt > since));
  }

  /**
   * Handles a member's answer to a ping sent at {@code askedAt}. The answer holds the member's
   * {@code current} session id, which changes at every start. An incoming message sequence (link)
   * with another id dates from before a restart, so it fails at once. But if it has had traffic
   * since the ping, the answer may be outdated, and the link is left to time out.
   */
  void sessionAnswered(String name, long current, long askedAt) {
    synchronized (this) {
      for (var link : bySender.getOrDefault(name, Set.of())) {
        link.superseded = link.senderSession != current;
        if (link.superseded && link.heardAt <= askedAt) {
          fail(link, "it has been restarted");
        } else if (link.superseded) {
          awaited.putIfAbsent(link, false);
        }
      }
    }
    afterChange();
  }

  private void fail(InboundLink link, String reason) {
    var handlerQueue = handlerQueues.get(link.channel);
    if (handlerQueue == null || LossReporter.owns(link.channel)) {
      link.abandon();
    } else if (link.isOpenEnded()) {
      link.reportFailure(handlerQueue, reason, host.uptime());
      justEnded.add(link.asReport());
      queuesToWake.add(handlerQueue);
    }
  }

  private void tick() {
    synchronized (this) {
      ticking = false;
      awaited.entrySet().removeIf(entry -> !isStillAwaited(entry.getKey(), entry.getValue()));
    }
    afterChange();
  }

  private boolean isStillAwaited(InboundLink link, boolean senderLeft) {
    if (!link.isOpenEnded() || !(senderLeft || link.expectsMore() || outlivesItsSender(link))) {
      return false;
    }
    boolean restsUnknown = !link.expectsMore() && host.node(link.sender).isEmpty();
    int limit = restsUnknown ? MAX_QUIET_TICKS_IF_UNKNOWN : MAX_QUIET_TICKS;
    if (++link.quietTicks < (senderLeft ? MAX_QUIET_TICKS_AFTER_LEAVE : limit)) {
      return true;
    }
    // Forget that the sender seemed to have restarted (superseded). If data still arrives here
    // after the time-out, that belief was probably wrong, and a set flag would prevent a new check.
    link.superseded = false;
    fail(link, senderLeft ? "it left without confirming its last message" : "it has fallen silent");
    return false;
  }

  /**
   * Returns whether the sender of this message sequence (link) has restarted, is dead or is
   * unknown. Such a link must time out even if it is idle: a delayed packet may have reopened it
   * after the sender was declared dead, and no further membership change would end it.
   */
  private boolean outlivesItsSender(InboundLink link) {
    return link.superseded
        || host.node(link.sender).map(Node::state).orElse(NodeState.DEAD) == NodeState.DEAD;
  }

  /**
   * Starts the queued calls of channel handlers and the timer that detects silent senders. Neither
   * may be started under the lock.
   */
  private void afterChange() {
    HandlerQueue[] toWake;
    List<LinkReport> ended;
    List<String> inDoubt;
    boolean startTicking;
    synchronized (this) {
      toWake = queuesToWake.toArray(new HandlerQueue[0]);
      queuesToWake.clear();
      ended = List.copyOf(justEnded);
      justEnded.clear();
      inDoubt = List.copyOf(sendersInDoubt);
      sendersInDoubt.clear();
      startTicking = !ticking && !awaited.isEmpty();
      ticking |= startTicking;
    }
    for (var handlerQueue : toWake) {
      handlerQueue.wake();
    }
    ended.forEach(onEnded);
    inDoubt.forEach(askForSession);
    if (startTicking) {
      host.scheduleAt(host.uptime() + TICK_NANOS, this::tick);
    }
  }
}
