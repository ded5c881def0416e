package io.memberlist.cluster.internal.coordinator;

import static io.memberlist.UntrustedText.escape;

import io.memberlist.cluster.Coordinator.Turn;
import io.memberlist.cluster.internal.coordinator.CoordinatorMessage.Claim;
import io.memberlist.cluster.internal.coordinator.CoordinatorMessage.Status;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What one instance at a time does: be the coordinator, or run one job. */
final class Duty {

  /** How long an instance puts off its retirement for due times that no successor has seen. */
  private static final long LAST_RUNS_NANOS = Duration.ofSeconds(1).toNanos();

  final Line line;
  final Turns turns;
  final DueTimes dueTimes;
  final Vacancy vacancy;

  private final Shared shared;
  private final Runnable askAll;
  private Succession succession;
  private boolean begun;
  private boolean retired;
  private long staysUntil;
  private boolean available;
  private Phase phase = Phase.STARTING;
  private boolean warnedOfWait;
  private boolean warnedOfOlderVersion;
  private volatile boolean removed;
  private volatile @Nullable String named;

  /** Whether another instance is finishing its work, and when one last was. */
  private volatile boolean drainingElsewhere;

  private volatile @Nullable Long drainedElsewhereAt;

  /** What the others were last told. */
  private Claim declared = Claim.NONE;

  /** Creates the duty of a job, or of the role if that is null. Any thread may do so. */
  Duty(Shared shared, @Nullable String job, Runnable askAll) {
    this.shared = shared;
    this.askAll = askAll;
    line = new Line(shared.candidates(), job);
    turns = new Turns(shared, () -> shared.inTurn().execute(() -> {}));
    dueTimes = new DueTimes(shared, line, turns);
    vacancy = new Vacancy(shared.settings(), shared.candidates(), job);
    succession = new Succession(shared, line, askAll, 0);
  }

  boolean hasBegun() {
    return begun;
  }

  /** Gets in line, when no instance has been lost for {@code quietNanos}. */
  void begin(long now, long quietNanos) {
    begun = true;
    retired = false;
    declared = Claim.NONE;
    long notBefore = now + shared.settings().settleNanos() - quietNanos;
    succession = new Succession(shared, line, askAll, notBefore);
  }

  /** Forgets all but the job itself, when the node stops. */
  void end() {
    begun = false;
    named = null;
    drainingElsewhere = false;
    phase = Phase.STARTING;
    turns.enter(Phase.ELSEWHERE, false);
    turns.update(0);
    dueTimes.clear();
    vacancy.reset();
  }

  /** Leaves the line, after running the due times that would otherwise be lost. */
  void retire(long now, boolean mayStay) {
    if (!retired) {
      boolean stays = mayStay && hasUnsharedRuns() && succession.claimBeforeStop(now);
      staysUntil = stays ? now + LAST_RUNS_NANOS : now;
    }
    retired = true;
  }

  private boolean hasUnsharedRuns() {
    return !dueTimes.runsToPassOn().unshared().isEmpty();
  }

  /** Sets whether the application has removed the job. Any thread may do so. */
  void removed(boolean value) {
    removed = value;
  }

  boolean isRemoved() {
    return removed;
  }

  /** A predecessor that has not added the job may have run it as the coordinator. */
  void heard(String sender, Status status, long now) {
    var claim = Objects.requireNonNullElse(line.claimIn(status), status.claimOfRole());
    if (claim.released() && !claim.role().occupies() && succession.releasedBy(sender, now)) {
      dueTimes.handedOver();
    }
  }

  /** Decides who has the duty. */
  void updateRole(long now, boolean running, @Nullable LegacyRule legacy) {
    if (retired && now - staysUntil < 0 && !hasUnsharedRuns()) {
      staysUntil = now;
    }
    available = running && !removed && (!retired || now - staysUntil < 0);
    var before = succession.holder();
    succession.update(now, available, legacy);
    var holder = succession.holder();
    if (holder != null && holder != before) {
      turns.forget();
    }
    dueTimes.heldBy(holder);
    named = succession.named();
    var previous = phase;
    phase = succession.phase(now, legacy);
    drainingElsewhere = holder != null && phase == Phase.HAND_OVER;
    if (drainingElsewhere) {
      drainedElsewhereAt = now;
    }
    // Whoever hears of the role may ask for a turn at once.
    turns.enter(phase, holder != null && !holder.takesPart());
    if (previous == Phase.ELSEWHERE && phase == Phase.VACANT && before != null) {
      turns.holderFailed(before);
    }
  }

  /** Starts, keeps or drops the calls and due times that are waiting. */
  void grantTurns(long now, Candidates.UnheardLoss loss) {
    turns.update(now);
    if (phase == Phase.HERE) {
      shared.joinWait().hasDuty(line.job() != null || dueTimes.hasWaiting(), now);
    }
    if (turns.isManual()) {
      dueTimes.waitForManualRun(now);
    }
    boolean mayStart = role().occupies() && shared.quorum().isGood() && !turns.holdsScheduledRuns();
    // For its due times, an instance that awaits its join has not yet seen a coordinator.
    boolean unjoined = phase == Phase.HERE && shared.joinWait().isHolding();
    dueTimes.update(unjoined ? Phase.STARTING : phase, mayStart, vacancy.isLong(), loss);
  }

  /** Returns whether this instance has stepped down, and work of this duty is still running. */
  boolean isDraining() {
    return role() == Role.DRAINING
        && (!turns.isIdle() || dueTimes.isBusy(shared.quorum().isGood()));
  }

  /**
   * Ends a hand-over if it may. Until the timeout, the duties that an instance gives up wait for
   * each other, so that jobs move together with the role.
   */
  void finishHandOver(long now, boolean anyIsDraining) {
    warnedOfWait &= role() == Role.DRAINING;
    if (role() != Role.DRAINING || (anyIsDraining && !succession.isOverdue(now))) {
      return;
    }
    if (isDraining() && mayWaitLonger(now)) {
      if (!warnedOfWait) {
        warnedOfWait = true;
        Election.LOG.warn("{} hands over {} only when its running work has ended", local(), this);
      }
      return;
    }
    if (isDraining()) {
      Election.LOG.warn(
          "{} gives up {} although jobs are still running, because the hand-over timeout of {} has"
              + " passed",
          local(),
          this,
          shared.settings().handOverTimeout());
    }
    if (!available) {
      tellOfUnfinishedRuns();
    }
    succession.release(now, available);
  }

  /** Keeps the successor from starting what is still running here. It precedes the hand-over. */
  void tellOfUnfinishedRuns() {
    var job = line.job();
    if (!role().occupies() || turns.isIdle()) {
      return;
    }
    if (job != null) {
      shared.unfinished().givenUp(job);
      return;
    }
    for (var run : shared.history().all()) {
      if (!run.ended() && run.startId() == shared.candidates().startId()) {
        shared.unfinished().givenUp(run.job());
      }
    }
  }

  /**
   * Returns for how long no other instance has been finishing this duty's work; negative while one
   * is. May be called from any thread.
   */
  long nanosSinceDrainElsewhere() {
    var at = drainedElsewhereAt;
    if (drainingElsewhere) {
      return -1;
    }
    return at == null ? Long.MAX_VALUE : shared.channel().nanoTime() - at;
  }

  /** Returns the turn for a run on demand, or empty if the job may be running anywhere. */
  Optional<Turn> manualTurn(String job) {
    return dueTimes.isBusy(true) || shared.unfinished().holdsBack(job)
        ? Optional.empty()
        : turns.openManual(dueTimes::reviewAll);
  }

  /**
   * An instance that keeps running need not let its job overlap with the successor's. Waiting for
   * the role holds up other work too, so that ends before any of it is too late.
   */
  private boolean mayWaitLonger(long now) {
    return available
        && shared.quorum().isGood()
        && !shared.candidates().hasOlderVersion()
        && (line.job() != null || succession.drainNanos(now) < shared.settings().latenessNanos());
  }

  void reportVacancy(long now, boolean quietly) {
    boolean heldElsewhere = succession.holder() != null && phase != Phase.CUT_OFF;
    boolean occupied = named != null || !available || role().occupies() || heldElsewhere;
    vacancy.update(occupied, shared.quorum().hasMajority(), now, quietly);
    var holder = succession.holder();
    var job = line.job();
    if (job != null && holder != null && holder.lacks(job) && !warnedOfOlderVersion) {
      warnedOfOlderVersion = true;
      Election.LOG.warn(
          "The job {} runs nowhere: the coordinator {} lacks it, and jobs stay with the coordinator"
              + " while an instance of an older version is present. Finish the upgrade",
          job,
          escape(holder.name()));
    }
  }

  /** Returns what the others are to be told now. */
  Claim claim(long now) {
    return new Claim(line.schedule(), role(), succession.released(now));
  }

  /** Returns what the others are to be told when the node stops. */
  Claim lastClaim(long now) {
    return new Claim(line.schedule(), Role.RETIRED, role().occupies() || succession.released(now));
  }

  Claim declared() {
    return new Claim(line.schedule(), declared.role(), declared.released());
  }

  /** Notes what the others are told, and returns what they were told before. */
  Claim declare(Claim claim) {
    var before = declared;
    declared = claim;
    return before;
  }

  Role role() {
    return begun ? succession.role() : Role.WAITING;
  }

  /** Returns the name of the instance that has the duty. May be called from any thread. */
  @Nullable String named() {
    return named;
  }

  private String local() {
    return shared.candidates().localName();
  }

  @Override
  public String toString() {
    return line.job() == null ? "the role" : "the job " + line.job();
  }
}
