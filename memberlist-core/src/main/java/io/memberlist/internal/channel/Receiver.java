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
   * The time-out (60 s) after which an idle sender counts as failed if this node has no membership
   * entry for it. If this node only missed the sender's join, it gets the entry from another member
   * within that time.
   */
  private static final int MAX_QUIET_TICKS_IF_UNKNOWN = 240;

  /**
   * The time-out (1.75 s) for a sender that has left the cluster. Such a sender sends a keep-alive
   * twice a second until it closes its links.
   */
  private static final int MAX_QUIET_TICKS_AFTER_LEAVE = 7;

  /**
   * For up to this long after a channel's handler was told that a sender stopped or failed, that
   * sender's death or leave is not reported to the handler as well. A later death or leave is
   * assumed to be that of a new process with the same name.
   */
  private static final long VERDICT_NANOS = TimeUnit.SECONDS.toNanos(30);

  private final ChannelHost host;
  private final long session;
  private final Map<String, HandlerQueue> handlerQueues;
  private final Reassembly.Budget budget;
  private final Map<Long, InboundLink> links = new LinkedHashMap<>();

  /**
   * The incoming message sequences (links) by sender name. When a restarted sender opens a link,
   * its old links are removed. An old link is added again if delayed data arrives and reopens it.
   */
  private final Map<String, Set<InboundLink>> bySender = new HashMap<>();

  /**
   * The incoming message sequences (links) that each timer tick checks for having been silent too
   * long. The value is true if the sender has left the cluster.
   */
  private final Map<InboundLink, Boolean> awaited = new LinkedHashMap<>();

  private final Set<HandlerQueue> queuesToWake = new LinkedHashSet<>();
  private final List<Runnable> reportsToMake = new ArrayList<>();
  private final Set<String> sendersInDoubt = new LinkedHashSet<>();
  private final LossReporter lossReporter;
  private final Consumer<String> askForSession;
  private boolean ticking;
  private long forgotAt;

  Receiver(
      ChannelHost host,
      long session,
      Map<String, HandlerQueue> handlerQueues,
      LossReporter lossReporter,
      Consumer<String> askForSession) {
    this.host = host;
    this.session = session;
    this.handlerQueues = handlerQueues;
    this.lossReporter = lossReporter;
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
      announceEnd(link);
      if (link.lastMessageAt != Link.NEVER && hasLeft(link.sender)) {
        var report = link.asReport(link.lastMessageAt);
        reportsToMake.add(() -> lossReporter.closedAfterLeave(report));
      }
    }
    if ((isNew || !wasOpenEnded) && link.isOpenEnded()) {
      verifySender(link);
    }
    if (!wasOpenEnded || !awaited.containsKey(link)) {
      await(link, hasLeft(link.sender));
    }
    return new Receipt(status, session, now, data.link(), link.next());
  }

  /**
   * Registers a new or reopened incoming message sequence (link), and queues a ping that asks its
   * sender whether it has restarted. The link's data may have been delayed at a relay, and so come
   * from a process that has been replaced. That process's last messages may be lost, and without
   * the ping this node would not notice.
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
   * Applies a member's new state to the message sequences (links) that this node receives from it.
   * Returns true if the new state is alive and one of the links is open. The caller must then check
   * for a restart, because the alive message may come from a new process with the same name.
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
          await(link, node.state() == NodeState.LEFT);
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
   * Returns whether an incoming message sequence (link) from the sender on this channel is open or
   * has ended recently. Such a link itself tells the channel's handler when the sender fails or
   * shuts down, so the caller need not.
   *
   * @param successor the session id of the sender's new process after a restart, or 0. For a link
   *     from the new process, the test is instead whether opening it made this node report the old
   *     process as failed on this channel.
   */
  synchronized boolean hasLinkFrom(String sender, String channel, long successor) {
    long since = host.uptime() - VERDICT_NANOS;
    return bySender.getOrDefault(sender, Set.of()).stream()
        .anyMatch(link ->
            link.senderSession == successor
                ? link.endedChannels.contains(channel)
                : link.channel.equals(channel) && (link.isOpenEnded() || link.endedAt > since));
  }

  /**
   * Fails the incoming message sequences (links) that a member began before it restarted. A link
   * that has received data after {@code askedAt} is left to time out instead, because it may belong
   * to a newer process than the one that answered.
   *
   * @param current the session id (new at every start) in the member's answer to a ping
   * @param askedAt when this node sent that ping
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
      link.reportFailure(handlerQueue, host.node(link.sender).orElse(null), reason, host.uptime());
      announceEnd(link);
      if (link.senderLeftAt != Link.NEVER) {
        var report = link.asReport(host.uptime());
        long leftAt = link.senderLeftAt;
        reportsToMake.add(() -> lossReporter.failedAfterLeave(report, leftAt));
      }
      queuesToWake.add(handlerQueue);
    }
  }

  private void announceEnd(InboundLink link) {
    if (link.lastMessageAt != Link.NEVER) {
      var report = link.asReport(link.lastMessageAt);
      reportsToMake.add(() -> lossReporter.linkEnded(report));
    }
  }

  private void await(InboundLink link, boolean senderLeft) {
    awaited.put(link, senderLeft);
    if (senderLeft && link.senderLeftAt == Link.NEVER) {
      link.senderLeftAt = host.uptime();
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
    // The superseded flag means that the sender seems to have restarted. If more data arrives on
    // this link, the flag was probably wrong. Clear it so that verifySender() then checks again.
    link.superseded = false;
    if (!senderLeft) {
      fail(link, "it has fallen silent");
    } else if (Channels.isForCoordination(link.channel)) {
      link.abandon(); // Such a link has no keep-alive, so its silence means nothing.
    } else {
      fail(link, "it left without confirming its last message");
    }
    return false;
  }

  /**
   * Returns whether the sender of this message sequence (link) has restarted, is dead or is
   * unknown. Idle links normally have no time-out, but such a link needs one: if a delayed packet
   * reopened it after the sender was declared dead, no further membership change would end it.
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
    List<Runnable> reports;
    List<String> inDoubt;
    boolean startTicking;
    synchronized (this) {
      toWake = queuesToWake.toArray(new HandlerQueue[0]);
      queuesToWake.clear();
      reports = List.copyOf(reportsToMake);
      reportsToMake.clear();
      inDoubt = List.copyOf(sendersInDoubt);
      sendersInDoubt.clear();
      startTicking = !ticking && !awaited.isEmpty();
      ticking |= startTicking;
    }
    for (var handlerQueue : toWake) {
      handlerQueue.wake();
    }
    reports.forEach(Runnable::run);
    inDoubt.forEach(askForSession);
    if (startTicking) {
      host.scheduleAt(host.uptime() + TICK_NANOS, this::tick);
    }
  }
}
