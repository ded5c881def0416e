package io.memberlist.internal.channel;

import io.memberlist.internal.guard.Guard;
import io.memberlist.internal.log.LogEvent.Level;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the sender's processing step (a round) on a worker, never concurrently: after {@link #wake},
 * and at the time that the previous round has asked for.
 */
final class SendLoop {

  private static final long RETRY_NANOS = 100_000_000;

  /** The actions that other threads have queued for the loop's next pass ({@link #round}). */
  final Queue<Runnable> inputs = new ConcurrentLinkedQueue<>();

  final Pulse pulse;

  private final ChannelHost host;
  private final LongSupplier round;
  private final AtomicBoolean running = new AtomicBoolean();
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
    pulse = new Pulse("The loop that sends on channels", host, () -> wanted || unfinished);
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
    if (running.get() || urgent.getAsBoolean()) {
      wake();
    }
  }

  void wake() {
    if (!wanted) {
      wanted = true;
    }
    if (!running.get() && running.compareAndSet(false, true)) {
      startWorker();
    }
  }

  private void startWorker() {
    host.scheduleSelfCheck();
    if (!host.execute(this::runWhileWanted)) {
      host.scheduleAt(host.uptime() + RETRY_NANOS, this::startWorker);
    }
  }

  private void runWhileWanted() {
    do {
      unfinished = true;
      wanted = false;
      Guard.run(this::runOne, this::failed);
      running.set(false);
    } while (wanted && running.compareAndSet(false, true));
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
