package io.memberlist.cluster.internal.coordinator;

import java.time.Duration;

/**
 * Why a due time is skipped. {@code docs/dev/coordinator.md} says when each applies.
 *
 * @param expected whether the skip is part of an ordinary start, rollout or stop, and so is logged
 *     at INFO instead of WARN
 */
record SkipReason(String text, boolean expected) {

  // An ordinary start, rollout or stop
  static final SkipReason STARTING =
      expected("this instance was still starting, and a later run takes its place");
  static final SkipReason NEW_JOB =
      expected("the job is new, and begins with a later run now that another instance has it");
  static final SkipReason ALL_STOPPING = expected("all instances that could run it were stopping");

  // No instance ran it
  static final SkipReason NO_COORDINATOR =
      lost("there was no coordinator, as far as is known here");
  static final SkipReason LAST_STOPPED = lost("the last instance that knew of it stopped");
  static final SkipReason HOLDER_BUSY =
      lost("the instance that runs it was paused, busy or starting");
  static final SkipReason CUT_OFF = lost("too few instances were in reach");

  // It may have run
  static final SkipReason END_UNKNOWN =
      lost(
          "the previous coordinator announced it but did not report its end, so it may have run"
              + " wholly, partly or not at all");
  static final SkipReason PEER_UNHEARD =
      lost("an instance that may have run it went away before it was heard");
  static final SkipReason BLIND =
      lost(
          "it may have run while this instance was paused or not listed, and no instance that"
              + " would know has answered");
  static final SkipReason DISPUTED =
      lost("another coordinator announced it too, and may have run it");

  // The holder's own scheduler or application
  static final SkipReason LEFT_OUT = lost("the scheduler was paused or busy");
  static final SkipReason SLOW_JOB = lost("the job takes longer than its period");
  static final SkipReason OUT_OF_ORDER =
      lost("the scheduler reported it after a later one of the same job had started");
  static final SkipReason NO_SUCH_JOB =
      lost("this instance has no such job, or not with that schedule");

  // Bounds
  static final SkipReason HISTORY_FULL =
      lost(RunHistory.MOST_NAMES + " other names have run within max-lateness; use fewer names");
  static final SkipReason TOO_MANY_JOBS =
      lost(RunHistory.MOST_NAMES + " other jobs are waiting; use fewer job names");
  static final SkipReason QUEUE_FULL =
      lost(PendingRuns.MOST_PER_JOB + " later due times are waiting");

  static SkipReason tooLate(Duration maxLateness) {
    return lost("no coordinator announced it within the maximum lateness of " + maxLateness);
  }

  static SkipReason lost(String text) {
    return new SkipReason(text, false);
  }

  private static SkipReason expected(String text) {
    return new SkipReason(text, true);
  }
}
