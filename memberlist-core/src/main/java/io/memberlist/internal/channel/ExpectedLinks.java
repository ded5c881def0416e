package io.memberlist.internal.channel;

import io.memberlist.Node;
import io.memberlist.NodeState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Checks another member's report that this node may be missing a sender's messages: waits for the
 * sender's first data, and runs a callback if none arrives in time. The wait is cancelled if a
 * sender reported as stopped or failed still answers pings, since the reporting member had then
 * merely lost contact with it.
 */
final class ExpectedLinks {

  /**
   * The maximum number of message sequences (links) that other members have announced and whose
   * first data this node still awaits. For any further one, possible message loss is reported at
   * once.
   */
  static final int MAX_LINKS = 1024;

  /**
   * The timer's interval. Time-outs count ticks, so that they do not run while this node is paused.
   */
  private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  /**
   * How many ticks (10 s) to wait for the first frame of a sender that is still in the member list,
   * before reporting message loss. The wait is long because the sender may just be slow, but
   * limited because it may have restarted, losing its messages, without ever being declared dead.
   */
  private static final int MAX_TICKS = 40;

  /**
   * How many ticks (1 s) to wait for the first frame of a sender that has left or been declared
   * dead. That is enough because a sender that is in fact still running retransmits twice a second.
   */
  private static final int MAX_TICKS_IF_GONE = 4;

  /**
   * When another member reports a sender as stopped or failed, this node pings that sender at once.
   * Without an answer by this timer tick, it reports possible message loss.
   */
  private static final int ANSWER_TICK = 2;

  /**
   * The timer tick at which a sender that another member has reported as gone is pinged a second
   * time. One answer is not enough: a sender that is shutting down may answer the first ping, but
   * will have stopped by the second.
   */
  private static final int ASK_AGAIN_TICK = 3;

  private static final class Expected {
    final LinkReport link;
    final Runnable onTimeout;
    long askedAt;
    int ticks;
    int ticksGone;

    Expected(LinkReport link, Runnable onTimeout, long now) {
      this.link = link;
      this.onTimeout = onTimeout;
      askedAt = now;
    }
  }

  private final ChannelSession session;
  private final ChannelHost host;
  private final Map<LinkReport.Key, Expected> expected = new LinkedHashMap<>();
  private boolean ticking;

  ExpectedLinks(ChannelSession session) {
    this.session = session;
    host = session.host;
  }

  void add(LinkReport link, Runnable onTimeout) {
    boolean room;
    synchronized (this) {
      room = expected.size() < MAX_LINKS || expected.containsKey(link.key());
      if (room) {
        expected.putIfAbsent(link.key(), new Expected(link, onTimeout, host.uptime()));
      }
    }
    if (room) {
      if (link.hasEnded()) {
        session.sender().askForSession(link.sender());
      }
      keepTicking();
    } else {
      onTimeout.run();
    }
  }

  private void keepTicking() {
    boolean start;
    synchronized (this) {
      start = !ticking && !expected.isEmpty();
      ticking |= start;
    }
    if (start) {
      host.scheduleAt(host.uptime() + TICK_NANOS, this::tick);
    }
  }

  private void tick() {
    var afterUnlock = new ArrayList<Runnable>();
    synchronized (this) {
      ticking = false;
      expected.values().removeIf(this::isSettled);
      expected.values().forEach(this::countTick);
      for (var each : removeOverdue()) {
        afterUnlock.add(each.onTimeout);
      }
      for (var each : expected.values()) {
        if (each.link.hasEnded() && each.ticks == ASK_AGAIN_TICK) {
          each.askedAt = host.uptime();
          afterUnlock.add(() -> session.sender().askForSession(each.link.sender()));
        }
      }
    }
    afterUnlock.forEach(Runnable::run);
    keepTicking();
  }

  private boolean isSettled(Expected each) {
    return session.knows(each.link)
        || (each.link.hasEnded() && each.ticks >= ASK_AGAIN_TICK && hasAnswered(each));
  }

  private boolean hasAnswered(Expected each) {
    var sender = session.senderIfUsed();
    var peer = sender == null ? null : sender.peer(each.link.sender());
    return peer != null && peer.hasAnswered(each.link.session(), each.askedAt);
  }

  private void countTick(Expected each) {
    var state = host.node(each.link.sender()).map(Node::state).orElse(NodeState.DEAD);
    each.ticks++;
    each.ticksGone = state.deadOrLeft() ? each.ticksGone + 1 : 0;
  }

  private List<Expected> removeOverdue() {
    var overdue = expected.values().stream().filter(this::isOverdue).toList();
    overdue.forEach(each -> expected.remove(each.link.key()));
    return overdue;
  }

  private boolean isOverdue(Expected each) {
    if (each.link.hasEnded()) {
      return each.ticks > ASK_AGAIN_TICK || (each.ticks == ANSWER_TICK && !hasAnswered(each));
    }

    return each.ticks >= MAX_TICKS || each.ticksGone >= MAX_TICKS_IF_GONE;
  }
}
