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

  final String job;
  final long due;

  /** The caller that would run the job on its own thread; done once it has stopped waiting. */
  final CompletableFuture<Optional<Turn>> caller;

  /** Runs the job. It is null while the application has not reported this due time itself. */
  @Nullable Consumer<Turn> later;

  long since;

  /**
   * Whether the scheduler left it out while no other instance had the duty, or it came while its
   * job was catching up too slowly. It never runs.
   */
  boolean leftOut;

  /** Whether the application has been asked for the work. */
  boolean asked;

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

  /** Whether it was started after its caller had stopped waiting. */
  boolean late;

  @Nullable Run announced;
  long announcedAt;
  final Set<String> confirmedBy = new HashSet<>();
  boolean disputed;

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
