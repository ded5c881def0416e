package io.memberlist.cluster.internal.handoff;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** However an executor fails, the caller knows whether the executor runs the task. */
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

  @Test
  void anExecutorMayRetryATaskOnAnotherThread() {
    var queue = new ArrayList<Runnable>();
    HandOff.to(
        queue::add,
        () -> {
          if (runs.incrementAndGet() == 1) {
            throw new IllegalStateException();
          }
        });

    assertThatThrownBy(queue.get(0)::run).isInstanceOf(IllegalStateException.class);
    CompletableFuture.runAsync(queue.get(0), body -> new Thread(body).start()).join();

    assertThat(runs).hasValue(2);
  }
}
