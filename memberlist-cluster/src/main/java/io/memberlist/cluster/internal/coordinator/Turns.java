package io.memberlist.cluster.internal.coordinator;

import io.memberlist.cluster.Coordinator.Turn;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Hands out the turns of one duty, counts the open ones, and keeps deferred calls. Thread-safe.
 *
 * <p>The latest call of a periodic job is kept for as long as another instance has the job. Without
 * that, an instance that lives for less than a period would never run it. After a move, the kept
 * call is made a period after the last run, and the scheduler's next call sets the new rhythm.
 */
final class Turns {

  static final int MOST_DEFERRED = 1000;

  /**
   * A request for a turn.
   *
   * @param scheduled whether a scheduler makes the call
   * @param period none unless the call is that of a periodic job
   * @param later gets the turn if the call is made after it was deferred
   * @param leftToAnother is told if the call is dropped because another instance has the duty
   */
  record Call(boolean scheduled, Period period, Consumer<Turn> later, Runnable leftToAnother) {}

  private static final class Deferred {
    final Call call;

    /** Whether it came during a run that must not count as the run of its period. */
    final boolean behindRun;

    boolean dated;
    long since;

    Deferred(Call call, boolean behindRun) {
      this.call = call;
      this.behindRun = behindRun;
    }
  }

  private final Shared shared;
  private final Skips skips;
  private final DroppedCalls dropped;
  private final Runnable drained;
  private final Map<Object, Deferred> deferred = new LinkedHashMap<>();

  /** The deferred calls that are running, which an equal call must not overlap. */
  private final Map<Object, Deferred> beingMade = new HashMap<>();

  /**
   * When a periodic job's first run of all was made up for, until its next call. If the wait at the
   * start took most of a period, that run stands for both calls.
   */
  private final Map<Object, Long> firstRuns = new HashMap<>();

  private Phase phase = Phase.STARTING;
  private boolean holderIsIdle;
  private int open;
  private volatile boolean manual;

  /** Creates an instance that runs {@code drained} when the last turn after a step down closes. */
  Turns(Shared shared, Runnable drained) {
    this.shared = shared;
    this.skips = shared.skips();
    this.dropped = new DroppedCalls(skips);
    this.drained = drained;
  }

  /** Grants, defers or drops a call. After a pause, the coordinator lacks its quorum. */
  Optional<Turn> call(Object call, Call request, boolean goodStanding) {
    long periodNanos = request.period.nanos();
    long now = shared.channel().nanoTime();
    Phase seen;
    boolean idleHolder;
    synchronized (this) {
      var firstRun = firstRuns.remove(call);
      if (firstRun != null && now - firstRun < periodNanos / 2) {
        return Optional.empty();
      }
      var running = beingMade.get(call);
      if (running != null) {
        // Only one in a row, or a job that is slower than its rate would be made up for forever.
        if (request.period.isRate() && !running.behindRun) {
          deferred.put(call, new Deferred(request, true));
        }
        return Optional.empty();
      }
      if (phase == Phase.HERE && goodStanding && !mustWait(call, request)) {
        deferred.remove(call);
        return Optional.of(open(() -> {}));
      }
      boolean hasRoom = deferred.size() < MOST_DEFERRED || deferred.containsKey(call);
      if (hasRoom && (defers() || periodNanos > 0)) {
        deferred.merge(call, new Deferred(request, manual), (old, next) -> manual ? next : old);
        return Optional.empty();
      }
      seen = phase;
      idleHolder = holderIsIdle;
    }
    if (seen == Phase.ELSEWHERE && idleHolder) {
      dropped.leftToIdle(call.toString());
    }
    switch (seen) {
      case ELSEWHERE, UNANNOUNCED -> {
        dropped.leftToAnother(call.toString(), now);
        request.leftToAnother.run();
      }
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

  private boolean mustWait(Object call, Call request) {
    return request.scheduled
        && (holdsScheduledRuns() || shared.unfinished().holdsBack(call.toString()));
  }

  synchronized boolean isDeferred(Object call) {
    return deferred.containsKey(call);
  }

  /** Returns whether scheduled runs must wait, even if this instance has the duty. */
  boolean holdsScheduledRuns() {
    return manual || shared.joinWait().isHolding();
  }

  /** Returns whether a run on demand is in progress. */
  boolean isManual() {
    return manual;
  }

  /**
   * Returns the turn of a run on demand, or empty if another turn is open.
   *
   * @param ended runs in turn with the channel once that turn is closed
   */
  synchronized Optional<Turn> openManual(Runnable ended) {
    if (open > 0) {
      return Optional.empty();
    }
    manual = true;
    return Optional.of(
        open(
            () -> {
              manual = false;
              shared.inTurn().execute(ended);
            }));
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
    var forgotten =
        deferred.values().stream().filter(each -> each.call.period.nanos() == 0).toList();
    forgotten.forEach(each -> each.call.leftToAnother.run());
    deferred.values().removeAll(forgotten);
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
    if (phase == Phase.HERE && (mustWait(call, each.call) || beingMade.containsKey(call))) {
      each.dated = false;
      return true;
    }
    if (each.call.period.nanos() > 0) {
      var job = call.toString();
      if (phase != Phase.HERE
          || (!each.behindRun && shared.records().ranWithin(job, each.call.period))) {
        return true;
      }
      if (!shared.records().knows(job)) {
        firstRuns.put(call, now);
      }
    } else if (phase == Phase.ELSEWHERE || phase == Phase.UNANNOUNCED) {
      actions.add(each.call.leftToAnother);
      return false;
    } else if (!defers() || now - each.since > shared.settings().latenessNanos()) {
      actions.add(() -> skips.call(call, "there was no coordinator in time"));
      return false;
    }
    if (phase == Phase.HERE) {
      beingMade.put(call, each);
      var turn = open(() -> made(call));
      actions.add(() -> give(turn, each.call.later, why -> skips.call(call, why)));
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
