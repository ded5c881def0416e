package io.memberlist.cluster.internal.coordinator;

import io.memberlist.cluster.Coordinator.Turn;
import io.memberlist.cluster.internal.coordinator.CoordinatorMessage.Run;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One scheduled run of a job that has become due, and that no other instance is known to have
 * started.
 */
final class DueTime {

  /** This instance's progress towards starting the run. */
  enum State {
    WAITING,
    /**
     * This instance knows only the job's name and scheduled time, as for a run taken over from a
     * peer, and has asked the application for the code to run.
     */
    ASKED_FOR,
    /** The other instances have been told that the run is about to start. */
    ANNOUNCED,
    /**
     * This instance has told its peers that it is about to start the run, but one has objected: it
     * knows of another run of the job for the same or a later scheduled time.
     */
    DISPUTED,
    /**
     * The run was started through a callback, because the scheduler's thread had already stopped
     * waiting for the permission to run it.
     */
    STARTED_LATE
  }

  final String job;
  final long due;

  /**
   * The future on which the scheduler's thread waits after reporting this run as due. It yields the
   * permission to run the job on that thread, or empty if the thread is to stop waiting.
   */
  final CompletableFuture<Optional<Turn>> caller;

  /**
   * The callback that runs the job if permission comes after the scheduler's thread has stopped
   * waiting. For a run that the local scheduler never fired, such as one taken over from a peer, it
   * is null until the application supplies it.
   */
  @Nullable Consumer<Turn> later;

  State state = State.WAITING;
  long since;

  /** The state of the election for this job at the time when this run was queued. */
  Phase cameIn = Phase.STARTING;

  /** The peer that was responsible for the job when this run was queued, if any. */
  @Nullable Peer cameUnder;

  /**
   * Whether this run is to be skipped. Either the local scheduler missed it while no other instance
   * was responsible for the job, or it is part of a backlog behind a run that started late.
   */
  boolean leftOut;

  /** Whether this pending run has been sent to a peer that can execute it instead. */
  boolean passedOn;

  long askedAt;
  long expectedSince;

  /**
   * Whether this run became due while an earlier run of its job was, or may have been, in progress.
   * Schedulers leave such runs out.
   */
  boolean overlapped;

  /**
   * Whether this run was in the queue while another instance was responsible for the job and was
   * not handing it over.
   */
  boolean leftToHolder;

  /**
   * Whether this run was in the queue while this instance was cut off from the majority of
   * instances. If so, it never runs here.
   */
  boolean cutOff;

  /**
   * Whether the peer that was responsible for the job while this run was in the queue has a
   * different schedule for the job.
   */
  boolean offSchedule;

  boolean warnedOfDelay;

  /** When a peer last announced or ended a run of the job while this one waited, if one has. */
  @Nullable Long otherRunHeardAt;

  /** What this instance has sent to ask for this run in place of the coordinator, if it has. */
  @Nullable Run request;

  /** Whether this instance may run it in place of the coordinator. */
  boolean granted;

  @Nullable Run announced;
  long announcedAt;
  final Set<String> confirmedBy = new HashSet<>();

  /**
   * Creates a run that the local scheduler did not fire, so no thread waits to execute it, and
   * there is no callback to run it yet.
   */
  DueTime(String job, long due) {
    this(job, due, CompletableFuture.completedFuture(Optional.empty()), null);
  }

  DueTime(
      String job,
      long due,
      CompletableFuture<Optional<Turn>> caller,
      @Nullable Consumer<Turn> later) {
    this.job = job;
    this.due = due;
    this.caller = caller;
    this.later = later;
  }

  void releaseCaller() {
    caller.complete(Optional.empty());
  }
}
