package io.memberlist.cluster.internal.coordinator;

import io.memberlist.cluster.Coordinator.Turn;
import io.memberlist.cluster.internal.coordinator.CoordinatorMessage.Answer;
import io.memberlist.cluster.internal.coordinator.CoordinatorMessage.Run;
import io.memberlist.cluster.internal.coordinator.DueTime.State;
import java.time.Duration;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Starts the due times of a duty that this instance may run: it announces one, waits for the
 * confirmations, hands out the turn, and reports the end.
 */
final class RunStarter {

  /** How long the scheduler's thread waits for the confirmations. */
  private static final long CONFIRM_NANOS = Duration.ofMillis(400).toNanos();

  private final Shared shared;
  private final Candidates candidates;
  private final RunHistory history;
  private final Turns turns;
  private final PendingRuns pendingRuns;
  private final AdoptedRuns adoptedRuns;
  private final OwnCalls ownCalls;
  private final Fates fates;

  /** The jobs with a catch-up run in progress, and how many due times have come during it. */
  private final Map<String, Integer> makingUp = new HashMap<>();

  /** The number of runs on this instance whose end the others have not been told of. */
  private int unreported;

  /** The number of those runs that this instance makes in place of the coordinator. */
  private int standingIn;

  RunStarter(
      Shared shared,
      Turns turns,
      PendingRuns pendingRuns,
      AdoptedRuns adoptedRuns,
      OwnCalls ownCalls,
      Fates fates) {
    this.shared = shared;
    this.candidates = shared.candidates();
    this.history = shared.history();
    this.turns = turns;
    this.pendingRuns = pendingRuns;
    this.adoptedRuns = adoptedRuns;
    this.ownCalls = ownCalls;
    this.fates = fates;
  }

  /**
   * Starts the due times of one job in order, as far as they can start now.
   *
   * @param mayAnnounce whether this instance is the holder, and no run of the given job is open
   */
  void advance(Deque<DueTime> queue, Predicate<String> mayAnnounce) {
    while (!queue.isEmpty() && !isMakingUp(queue.getFirst().job)) {
      var time = queue.getFirst();
      if (time.announced == null && !time.granted && !mayAnnounce.test(time.job)) {
        return;
      }
      // No peer runs an announced due time, so it must start here even if it has been left out
      // since, as when the clock is set back and earlier ones form a backlog ahead of it.
      if (time.leftOut && time.announced == null) {
        if (history.isRunning(time.job) && queue.getLast().leftOut) {
          // Peers hear of it as an ended run, and would conclude that the job is not running.
          return;
        }
        leaveOut(queue.removeFirst());
        continue;
      }
      var later = time.later;
      if (later == null) {
        if (adoptedRuns.askFor(time)) {
          return;
        }
        fates.skip(queue.removeFirst(), SkipReason.NO_SUCH_JOB);
        continue;
      }
      var run = time.announced != null ? time.announced : announce(time);
      if (isConfirmed(time)) {
        start(queue.removeFirst(), run, later);
      } else if (time.state == State.DISPUTED && isOverdue(time)) {
        fates.skip(queue.removeFirst(), SkipReason.DISPUTED);
      } else {
        return;
      }
    }
  }

  /** Skips a due time, and reports it as ended, so that the next holder does not run it. */
  private void leaveOut(DueTime time) {
    if (time.later == null) {
      fates.skip(time, SkipReason.LEFT_OUT);
    } else if (!time.overlapped) {
      fates.skip(time, SkipReason.SLOW_JOB);
    }
    time.releaseCaller();
    var run = new Run(time.job, time.due, candidates.startId(), true);
    history.addOwn(run);
    candidates.tell(run);
  }

  private Run announce(DueTime time) {
    var run = new Run(time.job, time.due, candidates.startId(), false);
    time.state = State.ANNOUNCED;
    time.announced = run;
    time.announcedAt = shared.channel().nanoTime();
    history.addOwn(run);
    candidates.tell(run);
    return run;
  }

  /** Notes that a peer confirms or disputes an announcement. */
  void answered(String sender, Answer answer) {
    for (var time : pendingRuns.of(answer.run().job())) {
      if (answer.run().equals(time.announced)) {
        if (answer.confirmed()) {
          time.confirmedBy.add(sender);
        } else {
          time.state = State.DISPUTED;
        }
      }
    }
  }

  /**
   * Returns whether enough peers have confirmed the announcement. One ensures that a peer knows of
   * the run if this instance crashes, and a majority ensures the same for a partition. If {@code
   * minMembers} needs no confirmation, a brief wait without an objection is enough.
   */
  private boolean isConfirmed(DueTime time) {
    long mute = candidates.all().stream().filter(p -> !p.takesPart() && p.counts()).count();
    long required = shared.settings().minMembers() - 1 - mute;
    if (time.confirmedBy.size() >= Math.max(1, required)) {
      return true;
    }
    boolean awaited =
        !isOverdue(time) && candidates.any(peer -> peer.takesPart() && peer.isAlive());
    return required <= 0 && time.state != State.DISPUTED && !awaited;
  }

  boolean isOverdue(DueTime time) {
    return shared.channel().nanoTime() - time.announcedAt >= CONFIRM_NANOS;
  }

  private void start(DueTime time, Run run, Consumer<Turn> later) {
    unreported++;
    if (time.granted) {
      standingIn++;
      shared.inTurn().execute(this::reviewNextCall);
    }
    var turn =
        turns.open(
            time.job,
            () -> {
              boolean interrupted = shared.unfinished().areInterrupted();
              shared.inTurn().execute(() -> ended(time, run, interrupted));
            });
    if (!time.caller.complete(Optional.of(turn))) {
      time.state = State.STARTED_LATE;
      makingUp.put(time.job, 0);
      Turns.give(
          turn, later, why -> shared.skips().dueTime(time.job, time.due, SkipReason.lost(why)));
    }
  }

  /** Spares the call that has waited for a stand-in's run the wait for the next tick. */
  private void reviewNextCall() {
    var next = ownCalls.first();
    if (next != null) {
      pendingRuns.mark(next.job);
    }
  }

  private void ended(DueTime time, Run run, boolean interrupted) {
    if (time.state == State.STARTED_LATE) {
      makingUp.remove(time.job);
    }
    unreported = Math.max(0, unreported - 1);
    standingIn = Math.max(0, standingIn - (time.granted ? 1 : 0));
    pendingRuns.mark(time.job);
    if (!interrupted) {
      history.announceEnd(run);
    }
  }

  /**
   * Counts a due time that the scheduler has reported. If it is the second during one catch-up run,
   * the job is slower than its schedule, and its backlog is left out, or it would never catch up.
   */
  void cameDue(DueTime time) {
    if (time.later != null
        && isMakingUp(time.job)
        && makingUp.merge(time.job, 1, Integer::sum) > 1) {
      pendingRuns.of(time.job).forEach(each -> each.leftOut = true);
      time.leftOut = true;
    }
  }

  boolean isMakingUp(String job) {
    return makingUp.containsKey(job);
  }

  /** Returns whether a run has started whose end has not been reported. */
  boolean isRunning() {
    return unreported > 0;
  }

  boolean isStandingIn() {
    return standingIn > 0;
  }

  void reset() {
    makingUp.clear();
    unreported = 0;
    standingIn = 0;
  }
}
