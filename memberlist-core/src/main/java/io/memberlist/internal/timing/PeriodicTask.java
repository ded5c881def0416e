package io.memberlist.internal.timing;

import java.util.ArrayList;
import java.util.List;

/**
 * A periodic task that sends. In the reference each is a thread, so while a send call of one waits
 * its next steps wait, too, and nothing else does. Here send calls wait in simulations only, from
 * {@link #blockSends} to {@link #unblockSends}.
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

  /** Sets a deadline for a step. One that has come and waits cannot be cancelled any more. */
  public TimerQueue.Timer schedule(long at, TimerQueue.Action step) {
    // not in the past: that would look as if the process had been stopped
    long from = catchingUp && unblockedAt - at > 0 ? unblockedAt : at;
    return timers.schedule(from, now -> runStep(step, now));
  }

  /** Takes a step as soon as no send call waits: now, as a rule. */
  public void runStep(TimerQueue.Action step, long now) {
    if (blockedInSend) {
      deferredSteps.add(step);
    } else {
      step.fire(now);
    }
  }

  /** The task has made a send call. */
  public void onSend() {
    blockedInSend |= sendsBlocked;
  }

  /** Send calls do not return from now on. */
  public void blockSends() {
    sendsBlocked = true;
  }

  /** All send calls return; the steps that waited for them follow in their order. */
  public void unblockSends(long now) {
    sendsBlocked = false;
    blockedInSend = false;
    catchingUp = true;
    unblockedAt = now;
    while (!deferredSteps.isEmpty()) {
      deferredSteps.remove(0).fire(now);
    }
    catchingUp = false;
  }
}
