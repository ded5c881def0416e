package io.memberlist.cluster.internal.coordinator;

import io.memberlist.cluster.Coordinator.Turn;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Hands out the turns of one duty, counts the open ones, and keeps deferred calls. Thread-safe.
 *
 * <p>The latest call of a periodic job is kept for as long as another instance has the job. Without
 * that, an instance that lives for less than a period would never run it.
 */
final class Turns {

  static final int MOST_DEFERRED = 1000;

  private static final class Deferred {
    final Consumer<Turn> later;

    /** Zero unless the call is that of a periodic job. */
    final long periodNanos;

    boolean dated;
    long since;

    Deferred(Consumer<Turn> later, long periodNanos) {
      this.later = later;
      this.periodNanos = periodNanos;
    }
  }

  private final Shared shared;
  private final Skips skips;
  private final DroppedCalls dropped;
  private final Runnable drained;
  private final Map<Object, Deferred> deferred = new LinkedHashMap<>();

  /** The deferred calls that are running, which an equal call must not overlap. */
  private final Set<Object> beingMade = new HashSet<>();

  /** When the kept call of a periodic job was made, until its next call. */
  private final Map<Object, Long> caughtUp = new HashMap<>();

  private Phase phase = Phase.STARTING;
  private boolean holderIsIdle;
  private int open;

  /** Creates an instance that runs {@code drained} when the last turn after a step down closes. */
  Turns(Shared shared, Runnable drained) {
    this.shared = shared;
    this.skips = shared.skips();
    this.dropped = new DroppedCalls(skips);
    this.drained = drained;
  }

  /** Grants, defers or drops a call. After a pause, the coordinator lacks its quorum. */
  Optional<Turn> call(Object call, long periodNanos, Consumer<Turn> later, boolean goodStanding) {
    long now = shared.channel().nanoTime();
    Phase seen;
    boolean idleHolder;
    synchronized (this) {
      var caughtUpAt = caughtUp.remove(call);
      if (beingMade.contains(call) || (caughtUpAt != null && now - caughtUpAt < periodNanos / 2)) {
        return Optional.empty();
      }
      if (phase == Phase.HERE && goodStanding) {
        deferred.remove(call);
        return Optional.of(open(() -> {}));
      }
      boolean hasRoom = deferred.size() < MOST_DEFERRED || deferred.containsKey(call);
      if (hasRoom && (defers() || periodNanos > 0)) {
        deferred.putIfAbsent(call, new Deferred(later, periodNanos));
        return Optional.empty();
      }
      seen = phase;
      idleHolder = holderIsIdle;
    }
    if (seen == Phase.ELSEWHERE && idleHolder) {
      dropped.leftToIdle(call.toString());
    }
    switch (seen) {
      case ELSEWHERE, UNANNOUNCED -> dropped.leftToAnother(call.toString(), now);
      case VACANT, CUT_OFF -> dropped.dropped(call.toString());
      case STARTING, HAND_OVER, HERE ->
          skips.call(call, MOST_DEFERRED + " calls are already waiting for a coordinator");
    }
    return Optional.empty();
  }

  void holderFailed(Peer holder) {
    dropped.holderFailed(holder.aliveAt);
  }

  private boolean defers() {
    return phase == Phase.STARTING || phase == Phase.HAND_OVER || phase == Phase.HERE;
  }

  /** Returns a turn that runs {@code ended} when it is closed. */
  synchronized Turn open(Runnable ended) {
    open++;
    var closed = new AtomicBoolean();
    return () -> {
      if (!closed.getAndSet(true)) {
        ended.run();
        if (closeOne()) {
          drained.run();
        }
      }
    };
  }

  private synchronized boolean closeOne() {
    return --open == 0 && phase != Phase.HERE;
  }

  synchronized boolean isIdle() {
    return open == 0;
  }

  /** Forgets the deferred calls, because another instance has had the role and made its own. */
  synchronized void forget() {
    deferred.values().removeIf(each -> each.periodNanos == 0);
  }

  /** Forgets the call of a job that has been removed. */
  synchronized void forget(String job) {
    deferred.remove(job);
  }

  /** Sets the phase that decides what becomes of calls from now on. */
  synchronized void enter(Phase current, boolean idleHolder) {
    holderIsIdle = idleHolder;
    phase = current;
    if (phase == Phase.HERE || phase == Phase.ELSEWHERE) {
      dropped.vacancyEnded();
    }
  }

  /** Makes or drops the deferred calls, as the phase demands. */
  void update(long now) {
    var actions = new ArrayList<Runnable>();
    synchronized (this) {
      for (var call : List.copyOf(deferred.keySet())) {
        deferred.computeIfPresent(
            call, (key, each) -> keeps(key, each, now, actions) ? each : null);
      }
    }
    actions.forEach(Runnable::run);
  }

  private boolean keeps(Object call, Deferred each, long now, List<Runnable> actions) {
    each.since = each.dated ? each.since : now;
    each.dated = true;
    if (each.periodNanos > 0) {
      if (phase != Phase.HERE || shared.records().ranWithin(call.toString(), each.periodNanos)) {
        return true;
      }
      caughtUp.put(call, now);
    } else if (phase == Phase.ELSEWHERE || phase == Phase.UNANNOUNCED) {
      return false;
    } else if (!defers() || now - each.since > shared.settings().latenessNanos()) {
      actions.add(() -> skips.call(call, "there was no coordinator in time"));
      return false;
    }
    if (phase == Phase.HERE) {
      beingMade.add(call);
      var turn = open(() -> made(call));
      actions.add(() -> give(turn, each.later, why -> skips.call(call, why)));
    }
    return phase != Phase.HERE;
  }

  private synchronized void made(Object call) {
    beingMade.remove(call);
  }

  /** Gives a turn to the application, whose executor may reject it. */
  static void give(Turn turn, Consumer<Turn> later, Consumer<String> failed) {
    try {
      later.accept(turn);
    } catch (RuntimeException e) {
      turn.close();
      failed.accept("it could not be started: " + e);
    }
  }
}
