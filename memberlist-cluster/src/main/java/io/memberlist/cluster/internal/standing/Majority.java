package io.memberlist.cluster.internal.standing;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Determines whether at least {@code minMembers} instances can be reached. The member list is too
 * slow for that: an isolated member of a cluster of twenty suspects only one peer per probe, and
 * considers others alive for almost a minute.
 *
 * <p>The instances form a ring in the order of their names. On every beat (two timer ticks of 200
 * ms), each polls the next one only, so its steady traffic does not grow with the cluster. On each
 * side of a partition, some instance gets no answer. That instance polls all instances and, if too
 * few answer within a tick, sends an alarm that makes the rest of its side poll all instances too.
 *
 * <p>A partition is detected within 1.9 s: two beats, one tick until the alarm, the time-out for
 * answers, and up to one tick to notice that time-out.
 */
final class Majority {

  private static final int TICKS_PER_BEAT = 2;
  private static final long ANSWER_NANOS = MILLISECONDS.toNanos(700);

  private final Heartbeat heartbeat;
  private final int minMembers;

  private boolean held;
  private long ticks;
  private @Nullable String next;
  private long nextCalledAt;
  private boolean counting;
  private long countingSince;
  private boolean alarmDue;

  Majority(Heartbeat heartbeat, int minMembers) {
    this.heartbeat = heartbeat;
    this.minMembers = minMembers;
  }

  void reset() {
    held = minMembers <= 1;
    next = null;
    counting = false;
  }

  boolean isHeld() {
    return held;
  }

  void alarmed(long now) {
    if (held && minMembers > 1 && !counting) {
      count(now);
    }
  }

  /**
   * Polls all instances after a process pause, to check that a majority is still reachable. This
   * restarts the time-out of any poll in progress, which could otherwise expire while answers that
   * arrived during the pause are still unread.
   */
  void woke(long now) {
    if (held && minMembers > 1) {
      count(now);
    }
  }

  void tick(long now) {
    if (minMembers <= 1) {
      return;
    }
    if (counting && alarmDue) {
      alarmDue = false;
      heartbeat.alarm();
    }
    if (ticks++ % TICKS_PER_BEAT != 0) {
      return;
    }
    if (held) {
      beat(now);
    } else if (heartbeat.instances().size() + 1 >= minMembers) {
      heartbeat.call(heartbeat.callable(), now);
    }
  }

  private void beat(long now) {
    boolean silent = next != null && !heartbeat.hasConfirmed(next, nextCalledAt);
    var ring = heartbeat.callable();
    var local = heartbeat.localName();
    var fromHere = Comparator.comparing((String name) -> name.compareTo(local) < 0);
    next = ring.stream().min(fromHere.thenComparing(Comparator.naturalOrder())).orElse(null);
    nextCalledAt = now;
    // Normally poll only the next instance in name order. Recount all reachable instances if the
    // previous poll got no positive answer (silent), or if an instance cannot be polled because it
    // does not have the channel open (mute). Only a recount notices that a mute instance is gone.
    if (!counting && (silent || heartbeat.hasMute())) {
      count(now);
      alarmDue = silent;
    } else if (next != null) {
      heartbeat.call(List.of(next), now);
    }
  }

  private void count(long now) {
    counting = true;
    countingSince = now;
    alarmDue = false;
    heartbeat.call(heartbeat.callable(), now);
  }

  void update(long now) {
    if (minMembers <= 1) {
      return;
    }
    if (!held) {
      held = heartbeat.countPresent(now - ANSWER_NANOS) >= minMembers;
    } else if (counting && heartbeat.countPresent(countingSince) >= minMembers) {
      counting = false;
    } else if (heartbeat.instances().size() + 1 < minMembers
        || (counting && now - countingSince >= ANSWER_NANOS)) {
      reset();
    }
  }
}
