package io.memberlist.cluster.internal.coordinator;

import io.memberlist.cluster.Coordinator.Turn;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** Hands out turns, counts the open ones, and keeps deferred calls. Thread-safe. */
final class Turns {

  static final int MOST_DEFERRED = 1000;

  private static final class Deferred {
    final Consumer<Turn> later;
    boolean dated;
    long since;

    Deferred(Consumer<Turn> later) {
      this.later = later;
    }
  }

  private final Skips skips;
  private final Runnable drained;
  private final Map<Object, Deferred> deferred = new LinkedHashMap<>();

  /** The deferred calls that are running, which an equal call must not overlap. */
  private final Set<Object> beingMade = new HashSet<>();

  private Phase phase = Phase.STARTING;
  private int open;

  /** Creates an instance that runs {@code drained} when the last turn after a step down closes. */
  Turns(Skips skips, Runnable drained) {
    this.skips = skips;
    this.drained = drained;
  }

  /** Grants, defers or drops a call. After a pause, the coordinator lacks its quorum. */
  Optional<Turn> call(Object call, Consumer<Turn> later, boolean goodStanding) {
    synchronized (this) {
      if (beingMade.contains(call)) {
        return Optional.empty();
      }
      if (phase == Phase.HERE && goodStanding) {
        deferred.remove(call);
        return Optional.of(open(() -> {}));
      }
      if (!defers() || deferred.containsKey(call)) {
        return Optional.empty();
      }
      if (deferred.size() < MOST_DEFERRED) {
        deferred.put(call, new Deferred(later));
        return Optional.empty();
      }
    }
    skips.call(call, MOST_DEFERRED + " calls are already waiting for a coordinator");
    return Optional.empty();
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
    deferred.clear();
  }

  /** Sets the phase that decides what becomes of calls from now on. */
  synchronized void enter(Phase current) {
    phase = current;
  }

  /** Makes or drops the deferred calls, as the phase demands. */
  void update(long now, long latenessNanos) {
    var actions = new ArrayList<Runnable>();
    synchronized (this) {
      for (var call : List.copyOf(deferred.keySet())) {
        deferred.computeIfPresent(
            call, (key, each) -> keeps(key, each, now, latenessNanos, actions) ? each : null);
      }
    }
    actions.forEach(Runnable::run);
  }

  private boolean keeps(Object call, Deferred each, long now, long limit, List<Runnable> actions) {
    each.since = each.dated ? each.since : now;
    each.dated = true;
    if (phase == Phase.ELSEWHERE || phase == Phase.UNANNOUNCED) {
      return false;
    }
    if (!defers() || now - each.since > limit) {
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
