package io.memberlist.internal.channel;

import io.memberlist.internal.guard.Guard;
import io.memberlist.internal.log.LogEvent.Level;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the sender's processing step (a round) on a worker, never concurrently: after {@link #wake},
 * and at the time that the previous round has asked for.
 */
final class SendLoop {

  private enum State {
    IDLE,
    /** A worker has been asked for. If several come, only the first runs the loop. */
    STARTING,
    RUNNING
  }

  private static final long RETRY_NANOS = 100_000_000;

  /** The actions that other threads have queued for the loop's next pass ({@link #round}). */
  final Queue<Runnable> inputs = new ConcurrentLinkedQueue<>();

  final Pulse pulse;

  private final ChannelHost host;
  private final LongSupplier round;
  private final AtomicReference<State> state = new AtomicReference<>(State.IDLE);
  private volatile boolean wanted;

  /** Whether the latest round is under way or has failed. */
  private volatile boolean unfinished;

  private volatile long timerAt = Long.MAX_VALUE;
  private @Nullable Future<?> timer;

  /**
   * Creates a loop that calls {@code round}, which returns the uptime at which to call it again.
   */
  SendLoop(ChannelHost host, LongSupplier round) {
    this.host = host;
    this.round = round;
    pulse =
        new Pulse(
            "The loop that sends on channels", host, () -> wanted || unfinished, this::restart);
  }

  void submit(Runnable input) {
    inputs.add(input);
    wake();
  }

  /**
   * Queues an action, and wakes the loop if the action is urgent. If the loop is running, another
   * pass is always requested, because the current one may be changing what {@code urgent} reads.
   */
  void submit(Runnable input, BooleanSupplier urgent) {
    inputs.add(input);
    if (state.get() != State.IDLE || urgent.getAsBoolean()) {
      wake();
    }
  }

  void wake() {
    if (!wanted) {
      wanted = true;
    }
    var current = state.get();
    if (current == State.STARTING) {
      host.scheduleSelfCheck(); // An error may have lost both the worker and the check.
    } else if (current == State.IDLE && state.compareAndSet(State.IDLE, State.STARTING)) {
      startWorker();
    }
  }

  private void restart() {
    if (state.get() == State.STARTING) {
      host.execute(this::runWhileWanted);
    } else {
      wake();
    }
  }

  private void startWorker() {
    host.scheduleSelfCheck();
    if (!host.execute(this::runWhileWanted)) {
      host.scheduleAt(host.uptime() + RETRY_NANOS, this::startWorker);
    }
  }

  private void runWhileWanted() {
    Runnable runOne = this::runOne; // Allocated first: nothing may fail while the state is RUNNING.
    Consumer<Throwable> failed = this::failed;
    if (!state.compareAndSet(State.STARTING, State.RUNNING)) {
      return;
    }
    do {
      unfinished = true;
      wanted = false;
      Guard.run(runOne, failed);
      state.set(State.IDLE);
    } while (wanted && state.compareAndSet(State.IDLE, State.RUNNING));
  }

  private void runOne() {
    long due = round.getAsLong();
    if (due < timerAt) {
      if (timer != null) {
        timer.cancel(false);
      }
      timerAt = due;
      timer = host.scheduleAt(due, this::onTimer);
    }
    pulse.beat();
    unfinished = false;
  }

  private void onTimer() {
    timerAt = Long.MAX_VALUE;
    wake();
  }

  void failed(Throwable e) {
    timerAt = Long.MAX_VALUE; // The timer may never have been set.
    host.scheduleAt(host.uptime() + RETRY_NANOS, this::wake);
    host.log().log(Level.ERROR, "Unexpected error while sending on channels; trying again", e);
  }
}
