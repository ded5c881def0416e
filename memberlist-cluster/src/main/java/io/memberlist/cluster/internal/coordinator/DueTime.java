package io.memberlist.cluster.internal.coordinator;

import io.memberlist.cluster.Coordinator.Turn;
import io.memberlist.cluster.internal.coordinator.Message.Run;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A due time that this instance has seen, and that no other instance is known to have run. */
final class DueTime {

  final String job;
  final long due;

  /** The caller that would run the job on its own thread; done once it has stopped waiting. */
  final CompletableFuture<Optional<Turn>> caller;

  final Consumer<Turn> later;
  long since;

  /** Whether it came during an earlier run of its job. Schedulers leave such due times out. */
  boolean overlapped;

  /** Whether it was waiting while this instance had no majority. It then never runs. */
  boolean cutOff;

  /** Whether it was started after its caller had stopped waiting. */
  boolean late;

  @Nullable Run announced;
  long announcedAt;
  final Set<String> confirmedBy = new HashSet<>();
  boolean disputed;

  DueTime(String job, long due, CompletableFuture<Optional<Turn>> caller, Consumer<Turn> later) {
    this.job = job;
    this.due = due;
    this.caller = caller;
    this.later = later;
  }

  void releaseCaller() {
    caller.complete(Optional.empty());
  }
}
