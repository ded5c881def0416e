package io.memberlist.cluster.internal.handoff;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** However an executor fails, a task runs at most once, and the caller knows whether it does. */
class HandOffTest {

  private final OutOfMemoryError error = new OutOfMemoryError();
  private final AtomicInteger runs = new AtomicInteger();

  @Test
  void aTaskThatRanOnTheCallerDoesNotRunAgainFromThePoolsQueue() {
    var queue = new ArrayList<Runnable>();
    Executor pool =
        task -> {
          queue.add(task);
          throw error;
        };

    HandOff.orRunHere(pool, runs::incrementAndGet);
    assertThat(runs).hasValue(1);
    queue.forEach(Runnable::run);

    assertThat(runs).hasValue(1);
  }

  @Test
  void aTaskThatAnotherThreadOfThePoolHasTakenCountsAsAccepted() {
    Executor pool =
        task -> {
          CompletableFuture.runAsync(task, body -> new Thread(body).start()).join();
          throw error;
        };

    HandOff.orRunHere(pool, runs::incrementAndGet);

    assertThat(runs).hasValue(1);
  }

  @Test
  void theErrorOfATaskThatRunsOnTheCallerIsNotTakenForAShortage() {
    Runnable task =
        () -> {
          runs.incrementAndGet();
          throw error;
        };

    assertThatThrownBy(() -> HandOff.orRunHere(Runnable::run, task)).isSameAs(error);
    assertThat(runs).hasValue(1);
  }
}
