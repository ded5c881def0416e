package io.memberlist.cluster.internal.coordinator;

import io.memberlist.cluster.Coordinator.Turn;
import io.memberlist.cluster.internal.coordinator.CoordinatorMessage.Run;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A due time that this instance knows of, and that no other instance is known to have run. */
final class DueTime {

  /** How far this instance has got with running it. */
  enum State {
    WAITING,
    /** The application has been asked for the work. */
    ASKED_FOR,
    /** The others have been told that it is about to start. */
    ANNOUNCED,
    /** It is announced, and an instance has answered that it knows of another announcement. */
    DISPUTED,
    /** It was started after its caller had stopped waiting. */
    STARTED_LATE
  }

  final String job;
  final long due;

  /** The caller that would run the job on its own thread; done once it has stopped waiting. */
  final CompletableFuture<Optional<Turn>> caller;

  /** Runs the job. It is null while the application has not reported this due time itself. */
  @Nullable Consumer<Turn> later;

  State state = State.WAITING;
  long since;

  /** The phase of the duty when it came. */
  Phase cameIn = Phase.STARTING;

  /** The other instance that had the duty when it came. */
  @Nullable Peer cameUnder;

  /**
   * Whether the scheduler left it out while no other instance had the duty, or it came while its
   * job was catching up too slowly. It never runs.
   */
  boolean leftOut;

  /** Whether it has been sent to an instance that takes it on. */
  boolean passedOn;

  long askedAt;
  long expectedSince;

  /** Whether it came during an earlier run of its job. Schedulers leave such due times out. */
  boolean overlapped;

  /** Whether it was waiting while another instance had the duty and was not handing it over. */
  boolean leftToHolder;

  /** Whether it was waiting while this instance had no majority. It then never runs. */
  boolean cutOff;

  /** Whether the instance that had the job when it came has another schedule for it. */
  boolean offSchedule;

  boolean warnedOfDelay;

  @Nullable Run announced;
  long announcedAt;
  final Set<String> confirmedBy = new HashSet<>();

  /** Creates a due time that comes without its work. */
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
