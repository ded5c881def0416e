package io.memberlist.cluster.internal.coordinator;

import static io.memberlist.internal.UntrustedText.escape;

import io.memberlist.cluster.internal.coordinator.Candidates.UnheardLoss;
import io.memberlist.cluster.internal.coordinator.CoordinatorMessage.Run;
import java.time.Duration;
import java.time.Instant;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides which due times of a duty will not run here. One that no instance has to run is
 * <i>forgotten</i>, and any other is <i>skipped</i>, which is logged and counted. {@link #review}
 * has the rules that hold at all times, and each method after it those for one event.
 */
final class Fates {

  /** How far another host's clock may be ahead even though both hosts use NTP. */
  private static final long CLOCK_MARGIN_NANOS = Duration.ofMillis(50).toNanos();

  /** How long an ordinary stop may take on top of the hand-over timeout. */
  private static final long STOP_NANOS = Duration.ofSeconds(30).toNanos();

  private final Shared shared;
  private final CoordinatorSettings settings;
  private final RunHistory history;
  private final Line line;
  private final DutyView duty;
  private final AdoptedRuns adoptedRuns;

  Fates(Shared shared, Line line, DutyView duty, AdoptedRuns adoptedRuns) {
    this.shared = shared;
    this.settings = shared.settings();
    this.history = shared.history();
    this.line = line;
    this.duty = duty;
    this.adoptedRuns = adoptedRuns;
  }

  /**
   * Removes from one job's queue what has run elsewhere, what other due times make needless, and
   * what may not run by its own facts.
   *
   * @param onlyLatest why all but the latest are skipped; null to keep all
   */
  void review(Deque<DueTime> queue, @Nullable SkipReason onlyLatest) {
    while (!queue.isEmpty() && history.ranElsewhere(queue.getFirst())) {
      queue.removeFirst().releaseCaller();
    }
    if (line.duty().isCoordinator()
        && !queue.isEmpty()
        && !history.hasRoomFor(queue.getFirst().job)) {
      skip(queue, time -> !time.granted, SkipReason.HISTORY_FULL);
    }
    if (queue.isEmpty()) {
      return;
    }
    for (var time : queue) {
      // A new holder must still run what its scheduler left out while a peer had the duty.
      time.leftOut &= time.later != null || !duty.wasElsewhereSince(time.due);
      time.cutOff |= duty.phase() == Phase.CUT_OFF;
    }
    thinOut(queue, onlyLatest);
    skip(queue, time -> reasonToSkip(time, duty.phase()));
  }

  /** Returns why a due time may not run, or null if it keeps waiting. */
  private @Nullable SkipReason reasonToSkip(DueTime time, Phase phase) {
    boolean expired = isTooLate(time) && time.caller.isDone();
    return switch (phase) {
      case ELSEWHERE -> null; // The holder may still run it late.
      case STARTING, HAND_OVER, VACANT, CUT_OFF -> expired ? tooLate() : null;
      case HERE -> {
        if (expired && !time.leftOut) {
          yield tooLate();
        }
        if (time.cutOff) {
          yield SkipReason.CUT_OFF;
        }
        yield shared.blindPeriods().covers(time) ? SkipReason.BLIND : null;
      }
    };
  }

  private boolean isTooLate(DueTime time) {
    return age(time) > settings.latenessNanos();
  }

  private SkipReason tooLate() {
    return SkipReason.tooLate(settings.maxLateness());
  }

  private long age(DueTime time) {
    return shared.channel().nanoTime() - time.since;
  }

  /** Applies the rules by which one due time stands for others of its job. */
  private void thinOut(Deque<DueTime> queue, @Nullable SkipReason onlyLatest) {
    var first = queue.getFirst();
    if (shared.unfinished().holdsBack(first.job)) {
      // A scheduler leaves out what falls due during a run, so these must not come in a burst.
      forget(queue, time -> time != first && time.overlapped && time.announced == null);
    }
    var holder = duty.holder();
    if (holder != null) {
      follow(holder, queue);
    }
    if (onlyLatest != null) {
      var latest = queue.stream().filter(time -> !time.leftOut).reduce((a, b) -> b).orElse(null);
      skip(queue, time -> time != latest, onlyLatest);
    }
  }

  /** Forgets what this instance would not have to run if it took over from the holder. */
  private void follow(Peer holder, Deque<DueTime> queue) {
    var latest = queue.getLast();
    boolean elsewhere = duty.phase() == Phase.ELSEWHERE;
    if (elsewhere && !hasSameDueTimes(holder, latest.job)) {
      latest.offSchedule = !line.hasSameSchedule(holder.status, latest.job);
      forget(queue, time -> time != latest);
    } else if (history.isRunning(latest.job)) {
      // The holder's scheduler leaves these out, so they must not pile up during a long run.
      long kept = elsewhere ? settings.latenessNanos() : settings.handOverNanos();
      forget(queue, time -> time.overlapped && age(time) > kept);
    } else if (elsewhere && !line.duty().isCoordinator()) {
      warnIfDelayed(queue, holder);
    }
  }

  private boolean hasSameDueTimes(Peer peer, String job) {
    return line.hasSameSchedule(peer.status, job) && !shared.clocks().differs(peer);
  }

  private void warnIfDelayed(Deque<DueTime> queue, Peer holder) {
    var time =
        queue.stream()
            .filter(each -> !each.warnedOfDelay && !each.overlapped)
            .findFirst()
            .orElse(null);
    if (time != null && isTooLate(time)) {
      queue.forEach(each -> each.warnedOfDelay = true);
      Election.LOG.warn(
          "{} has not begun the run of {} for {} within {}. Its scheduler is busy and will run it"
              + " late",
          escape(holder.name()),
          escape(time.job),
          Instant.ofEpochMilli(time.due),
          settings.maxLateness());
    }
  }

  /** Skips the due times that a peer has passed by, in announcing a later one of the same job. */
  void announced(Deque<DueTime> queue, Run run, @Nullable Peer announcer) {
    boolean isNew = !history.knows(run.job()) && line.isLackedByAny();
    if (!isNew && (announcer == null || hasSameDueTimes(announcer, run.job()))) {
      skip(queue, time -> time.due < run.due() ? whyPassedBy(announcer, time) : null);
    }
  }

  private SkipReason whyPassedBy(@Nullable Peer announcer, DueTime time) {
    if (time.cameIn == Phase.STARTING) {
      return SkipReason.STARTING;
    }
    if (announcer == null || history.knows(time.job)) {
      return SkipReason.HOLDER_BUSY;
    }
    if (shared.joinWait().mayHaveHeldBack(announcer, time)) {
      return SkipReason.STARTING;
    }
    return announcer != time.cameUnder ? SkipReason.NEW_JOB : SkipReason.HOLDER_BUSY;
  }

  /** Forgets the due times of another schedule, which were kept only for the holder's failure. */
  void handOverBegan(Deque<DueTime> queue) {
    forget(queue, time -> time.offSchedule);
  }

  /**
   * Keeps only the latest due time of a new job: one that has never run and that another instance
   * lacks, as in a rollout. No instance was expected to run the earlier ones.
   */
  void steppedUp(Deque<DueTime> queue) {
    if (queue.size() < 2 || history.knows(queue.getFirst().job)) {
      return;
    }
    boolean othersLackIt =
        line.duty().isCoordinator() ? queue.getFirst().leftToHolder : line.isLackedByAny();
    if (othersLackIt) {
      var latest = queue.getLast();
      Election.LOG.info(
          "No instance has run {} before, so it begins with the run of {}, without {} earlier ones",
          escape(latest.job),
          Instant.ofEpochMilli(latest.due),
          queue.size() - 1);
      forget(queue, time -> time != latest);
    }
  }

  /** Skips the due times that a peer may have run, which went away before it was heard. */
  void lostUnheard(Deque<DueTime> queue, UnheardLoss loss) {
    skip(
        queue,
        time -> !history.ranElsewhere(time) && !cameAfter(loss, time),
        SkipReason.PEER_UNHEARD);
  }

  /** A scheduler can report a due time late, so both the report and the instant are checked. */
  private boolean cameAfter(UnheardLoss loss, DueTime time) {
    long nanos = loss.agoNanos() - CLOCK_MARGIN_NANOS;
    return age(time) < nanos && shared.clocks().millis() - time.due < nanos / 1_000_000;
  }

  /** Skips the due times that no peer could run, as this instance stops. */
  void stopping(Deque<DueTime> queue, Set<DueTime> unshared) {
    skip(queue, time -> unshared.contains(time) ? whyLostInStop(time) : null);
  }

  private SkipReason whyLostInStop(DueTime time) {
    boolean allStop =
        (duty.phase() == Phase.HAND_OVER || duty.isOrdinaryStart())
            && !shared.candidates().any(line::isStaying);
    return allStop && age(time) < settings.handOverNanos() + STOP_NANOS
        ? SkipReason.ALL_STOPPING
        : SkipReason.LAST_STOPPED;
  }

  private void skip(Deque<DueTime> queue, Predicate<DueTime> filter, SkipReason why) {
    skip(queue, time -> filter.test(time) ? why : null);
  }

  /** Removes the due times that have a reason, and reports those that the holder had to run. */
  private void skip(Deque<DueTime> queue, Function<DueTime, @Nullable SkipReason> reasons) {
    for (var time : List.copyOf(queue)) {
      var why = reasons.apply(time);
      if (why != null) {
        queue.remove(time);
        time.releaseCaller();
        if (!time.offSchedule && !(time.overlapped && duty.phase() == Phase.ELSEWHERE)) {
          skip(time, why);
        }
      }
    }
  }

  /** Reports a due time that is in no queue. */
  void skip(DueTime time, SkipReason why) {
    time.releaseCaller();
    shared.skips().dueTime(time.job, time.due, why);
    adoptedRuns.skipped(time);
    if (time.announced != null) {
      history.announceEnd(time.announced);
    }
  }

  private static void forget(Deque<DueTime> queue, Predicate<DueTime> filter) {
    queue.stream().filter(filter).forEach(DueTime::releaseCaller);
    queue.removeIf(filter);
  }
}
