package io.memberlist.internal.core;

import io.memberlist.NodeState;
import io.memberlist.internal.table.MemberTable;
import io.memberlist.internal.table.MembershipView.SuspicionView;
import io.memberlist.internal.timing.Formulas;
import io.memberlist.internal.timing.TimerQueue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Tracks who is suspected, by whom, and until when the suspect may refute. The more members confirm
 * a suspicion, the sooner it times out (Lifeguard).
 */
final class Suspicions {

  /** Receives a suspicion that has timed out, after it was removed. */
  @FunctionalInterface
  interface TimeoutListener {
    void expired(String name, Suspicion suspicion, long now);
  }

  /** The suspicion of one member. */
  static final class Suspicion {
    private final List<String> accusers = new ArrayList<>(1);
    private final long minNanos;
    private final long maxNanos;
    private int expectedConfirmations;
    private long start;
    private TimerQueue.@Nullable Timer timer;

    /**
     * Creates a suspicion that nobody has confirmed yet.
     *
     * @param expectedConfirmations how many bring the timeout to its minimum; with none, the
     *     minimum applies at once
     */
    Suspicion(String accuser, int expectedConfirmations, long minNanos, long maxNanos, long now) {
      accusers.add(accuser);
      this.expectedConfirmations = expectedConfirmations;
      this.minNanos = minNanos;
      this.maxNanos = maxNanos;
      this.start = now;
    }

    int confirmations() {
      return accusers.size() - 1;
    }

    /** Whether further confirmations would shorten the suspicion. */
    boolean unconfirmed() {
      return confirmations() < expectedConfirmations;
    }

    /** Waits for no more confirmations than can still come. */
    void expectAtMost(int further) {
      expectedConfirmations = Math.min(expectedConfirmations, confirmations() + further);
    }

    private long deadline() {
      return start
          + Formulas.confirmedSuspicionTimeout(
              confirmations(), expectedConfirmations, minNanos, maxNanos);
    }
  }

  private final ProtocolContext context;
  private final MemberTable table;
  private final TimeoutListener timeoutListener;
  private final int suspicionMult;
  private final boolean livingAccusers;
  private final Map<String, Suspicion> suspicions = new LinkedHashMap<>();

  Suspicions(ProtocolContext context, TimeoutListener timeoutListener) {
    this.context = context;
    this.table = context.table;
    this.timeoutListener = timeoutListener;
    suspicionMult = context.config.suspicionMult();
    livingAccusers = context.config.detection().livingAccusers();
  }

  @Nullable Suspicion get(String name) {
    return suspicions.get(name);
  }

  int size() {
    return suspicions.size();
  }

  /** Starts a suspicion. The member's record must still be Alive. */
  void start(String name, String accuser, long now) {
    int possible = (livingAccusers ? table.count(NodeState.ALIVE) : table.size()) - 2;
    int expected = context.options.suspicionConfirmations() ? suspicionMult - 2 : 0;
    long min =
        Formulas.suspicionTimeout(
            suspicionMult, table.size(), context.config.probeInterval().toNanos());
    long max = context.config.suspicionMaxTimeoutMult() * min;
    start(name, new Suspicion(accuser, possible < expected ? 0 : expected, min, max, now), now);
  }

  void start(String name, Suspicion suspicion, long now) {
    suspicions.put(name, suspicion);
    arm(name, suspicion, now);
  }

  /**
   * Counts another accuser, which shortens the suspicion. Returns false if that member was already
   * counted, or if the suspicion has all the confirmations it needs.
   */
  boolean confirm(String name, Suspicion suspicion, String from, long now) {
    if (!suspicion.unconfirmed() || suspicion.accusers.contains(from)) {
      return false;
    }
    suspicion.accusers.add(from);
    arm(name, suspicion, now);
    return true;
  }

  /** Ends a suspicion without a verdict, if there is one. */
  void end(String name) {
    var suspicion = suspicions.remove(name);
    if (suspicion != null) {
      table.markChanged();
      disarm(suspicion);
    }
  }

  /**
   * Lowers the expected confirmations after a member has stopped being Alive, if only living
   * accusers count.
   */
  void expectFewerAccusers(long now) {
    if (livingAccusers && table.count(NodeState.ALIVE) < 2 * suspicionMult) {
      changeAll(suspicion -> suspicion.expectAtMost(possibleAccusers(suspicion)), now);
    }
  }

  private int possibleAccusers(Suspicion suspicion) {
    int possible = table.count(NodeState.ALIVE);
    for (var accuser : suspicion.accusers) {
      var record = table.find(accuser);
      if (record != null && record.state() == NodeState.ALIVE) {
        possible--;
      }
    }
    return possible;
  }

  /** Restarts the timeouts of all suspicions, which keep their confirmations. */
  void restart(long now) {
    changeAll(suspicion -> suspicion.start = now, now);
  }

  /** Changes every suspicion, and sets its timer again. */
  void changeAll(Consumer<Suspicion> change, long now) {
    suspicions.forEach((name, suspicion) -> {
      change.accept(suspicion);
      arm(name, suspicion, now);
    });
  }

  /** Returns the current accusers and deadlines. */
  Map<String, SuspicionView> snapshot() {
    var snapshot = new HashMap<String, SuspicionView>();
    suspicions.forEach((name, suspicion) ->
        snapshot.put(
            name, new SuspicionView(List.copyOf(suspicion.accusers), suspicion.deadline())));
    return snapshot;
  }

  private void arm(String name, Suspicion suspicion, long now) {
    table.markChanged();
    long deadline = suspicion.deadline();
    long at = deadline - now > 0 ? deadline : now;
    if (suspicion.timer == null || suspicion.timer.at != at) {
      disarm(suspicion);
      suspicion.timer = context.timers.schedule(at, then -> expire(name, then));
    }
  }

  private void disarm(Suspicion suspicion) {
    if (suspicion.timer != null) {
      context.timers.cancel(suspicion.timer);
    }
  }

  private void expire(String name, long now) {
    var suspicion = suspicions.get(name);
    if (suspicion == null) {
      return;
    }
    long latest = suspicion.deadline() + context.patience();
    if (latest - now > 0) {
      suspicion.timer = context.timers.schedule(latest, then -> expire(name, then));
    } else {
      suspicions.remove(name);
      table.markChanged();
      timeoutListener.expired(name, suspicion, now);
    }
  }
}
