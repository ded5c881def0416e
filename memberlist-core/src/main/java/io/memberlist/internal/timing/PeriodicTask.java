package io.memberlist.internal.timing;

import java.util.ArrayList;
import java.util.List;

/**
 * Runs the steps of probing or gossip, and defers them while the task is blocked in a send.
 *
 * <p>In Go's memberlist each of these tasks is a goroutine, so a blocked send delays that task's
 * next steps and nothing else. Here a send never blocks in production. Simulations reproduce the
 * effect between {@link #blockSends} and {@link #unblockSends}.
 */
public final class PeriodicTask {

  private final TimerQueue timers;
  private final List<TimerQueue.Action> deferredSteps = new ArrayList<>();
  private boolean sendsBlocked;
  private boolean blockedInSend;
  private boolean catchingUp;
  private long unblockedAt;

  public PeriodicTask(TimerQueue timers) {
    this.timers = timers;
  }

  /** Schedules a step. Once the step is due and deferred, it can no longer be cancelled. */
  public TimerQueue.Timer schedule(long at, TimerQueue.Action step) {
    // A deadline in the past would be mistaken for a pause of the whole process.
    long from = catchingUp && unblockedAt - at > 0 ? unblockedAt : at;
    return timers.schedule(from, now -> runStep(step, now));
  }

  /** Runs a step now, or defers it if the task is blocked in a send. */
  public void runStep(TimerQueue.Action step, long now) {
    if (blockedInSend) {
      deferredSteps.add(step);
    } else {
      step.fire(now);
    }
  }

  /** Records that the task has sent something, which blocks the task if sends are blocked. */
  public void onSend() {
    blockedInSend |= sendsBlocked;
  }

  /** Makes the task block in its next send. */
  public void blockSends() {
    sendsBlocked = true;
  }

  /** Lets the blocked send return, and runs the deferred steps in order. */
  public void unblockSends(long now) {
    sendsBlocked = false;
    blockedInSend = false;
    catchingUp = true;
    unblockedAt = now;
    while (!deferredSteps.isEmpty()) {
      deferredSteps.removeFirst().fire(now);
    }
    catchingUp = false;
  }
}
