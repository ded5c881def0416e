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
    /** The code to run is missing, and the application has been asked to supply it. */
    ASKED_FOR,
    /** The other instances have been told that the run is about to start. */
    ANNOUNCED,
    /** This instance has announced the run, but a peer knows of a conflicting announcement. */
    DISPUTED,
    /**
     * The run was started through the {@code later} callback, as the caller had stopped waiting.
     */
    STARTED_LATE
  }

  final String job;
  final long due;

  /**
   * Gives the caller that reported this due time the permission to run the job on its own thread.
   * The future is done once the caller has stopped waiting.
   */
  final CompletableFuture<Optional<Turn>> caller;

  /**
   * Runs the job if the caller is no longer waiting. Null until the application supplies the code,
   * as for a due time that was adopted from a peer or left out by the scheduler.
   */
  @Nullable Consumer<Turn> later;

  State state = State.WAITING;
  long since;

  /** The phase of the job's duty when this due time was queued. */
  Phase cameIn = Phase.STARTING;

  /** The peer that was responsible for the job when this due time was queued, if any. */
  @Nullable Peer cameUnder;

  /**
   * Whether this run is to be skipped: the local scheduler left it out while no other instance held
   * the job, or due times piled up behind a catch-up run of the job.
   */
  boolean leftOut;

  /** Whether this due time has been sent to a peer that can adopt it and run it instead. */
  boolean passedOn;

  long askedAt;
  long expectedSince;

  /**
   * Whether this run became due while an earlier run of its job was, or may have been, in progress.
   * Schedulers leave such runs out.
   */
  boolean overlapped;

  /**
   * Whether this due time was in the queue while another instance held the job and was not handing
   * it over.
   */
  boolean leftToHolder;

  /**
   * Whether this due time was in the queue while this instance was cut off from the majority. If
   * so, it never runs here.
   */
  boolean cutOff;

  /**
   * Whether the peer that held the job while this due time was in the queue has a different
   * schedule for the job.
   */
  boolean offSchedule;

  boolean warnedOfDelay;

  @Nullable Run announced;
  long announcedAt;
  final Set<String> confirmedBy = new HashSet<>();

  /** Creates a due time that has no waiting caller and no code to run yet. */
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
