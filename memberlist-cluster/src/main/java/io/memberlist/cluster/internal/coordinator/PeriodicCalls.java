package io.memberlist.cluster.internal.coordinator;

import io.memberlist.cluster.Coordinator.Turn;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the period of the jobs that each instance repeats on its own timer. Thread-safe.
 *
 * <p>A timer knows only of the runs that it has started itself. So its call is kept until a period
 * has passed since the last run on another instance, and since the last call that was made late.
 * One call of each timer is kept while another instance holds the duty, too. Otherwise a
 * short-lived instance could stop before its timer calls again, and never run the job.
 */
final class PeriodicCalls {

  /**
   * How early a timer's call may be and still run at once. A kept call starts at a tick of the
   * election, so a margin above that interval lets such a job drift back to its timer.
   */
  private static final long MARGIN_NANOS = Duration.ofMillis(250).toNanos();

  private record Key(String job, Period period) {}

  private static final class Timer {
    @Nullable Consumer<Turn> kept;
    boolean runningLate;

    /** When the period after the last late run is over, or null if the timer has run it since. */
    @Nullable Long lateUntil;
  }

  private final Shared shared;
  private final Turns turns;
  private final Map<Key, Timer> timers = new LinkedHashMap<>();

  PeriodicCalls(Shared shared, Turns turns) {
    this.shared = shared;
    this.turns = turns;
  }

  /**
   * Returns a turn for a timer's call, or keeps the call and returns empty.
   *
   * @param goodStanding whether this instance is running and has its quorum
   */
  synchronized Optional<Turn> call(
      String job, Period period, Consumer<Turn> later, boolean goodStanding) {
    var key = new Key(job, period);
    var timer = timers.get(key);
    boolean due = (timer == null || !timer.runningLate) && nanosLeft(key, timer) <= MARGIN_NANOS;
    var turn = goodStanding && due ? turns.openIfFree(job, () -> {}) : Optional.<Turn>empty();
    if (turn.isPresent()) {
      timers.remove(key);
    } else if (timer != null || timers.size() < Turns.MOST_DEFERRED) {
      timers.computeIfAbsent(key, unknown -> new Timer()).kept = later;
    } else {
      shared
          .skips()
          .call(job, Turns.MOST_DEFERRED + " calls are already waiting for a coordinator");
    }
    return turn;
  }

  private long nanosLeft(Key key, @Nullable Timer timer) {
    long left = shared.records().nanosLeftAfterRunElsewhere(key.job, key.period);
    var until = timer == null ? null : timer.lateUntil;
    return until == null ? left : Math.max(left, until - shared.channel().nanoTime());
  }

  /** Makes the kept calls whose period is over, if this instance may run their jobs. */
  void update(long now) {
    var actions = new ArrayList<Runnable>();
    synchronized (this) {
      timers.forEach((key, timer) -> {
        var later = timer.kept;
        if (later != null && !timer.runningLate && nanosLeft(key, timer) <= 0) {
          turns
              .openIfFree(key.job, () -> ended(key.period, timer, now))
              .ifPresent(turn -> {
                timer.kept = null;
                timer.runningLate = true;
                actions.add(
                    () -> Turns.give(turn, later, why -> shared.skips().call(key.job, why)));
              });
        }
      });
    }
    actions.forEach(Runnable::run);
  }

  private synchronized void ended(Period period, Timer timer, long start) {
    long now = shared.channel().nanoTime();
    timer.runningLate = false;
    timer.lateUntil = (period.isRate() ? start : now) + period.nanos();
    if (period.isRate() && now - start > period.nanos()) {
      // Leave a job that is slower than its rate to its timer, or it would be catching up forever.
      timer.kept = null;
    }
  }

  synchronized boolean isKept(String job) {
    return timers.entrySet().stream()
        .anyMatch(each -> each.getKey().job.equals(job) && each.getValue().kept != null);
  }

  /** Drops the kept calls of a job that has been removed. */
  synchronized void forget(String job) {
    timers.keySet().removeIf(key -> key.job.equals(job));
  }
}
