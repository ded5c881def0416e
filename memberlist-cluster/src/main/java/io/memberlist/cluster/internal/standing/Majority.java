package io.memberlist.cluster.internal.standing;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether enough instances can be reached. The member list cannot tell: an isolated
 * member of twenty suspects one peer per probe, and believes in the others for almost a minute.
 *
 * <p>The instances form a ring in the order of their names, and each calls only the next one, so
 * the steady traffic of an instance does not grow with the cluster. Every side of a partition has
 * an instance whose next one is elsewhere. That instance calls all, and if too few answer at once,
 * its alarm makes the rest of its side do the same.
 *
 * <p>A cut is known after two beats, one tick, and the time for answers rounded up to ticks: 1.9 s.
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

  /** Counts afresh, because the answers to an earlier call may be waiting unread. */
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
    // A mute instance is no part of the ring, so only a count notices that it is gone.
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
