package io.memberlist.cluster;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.test.VirtualCluster;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;

/** The application's executor cannot create a thread for a while. */
class CoordinatorShortageTest {

  /** As the JDK's pools can, it queues a task before it fails, and runs it with the next one. */
  private static final class Pool implements Executor {
    private final Queue<Runnable> queue = new ArrayDeque<>();
    boolean shortage;

    @Override
    public void execute(Runnable task) {
      queue.add(task);
      if (shortage) {
        throw new OutOfMemoryError("unable to create native thread");
      }
      while (!queue.isEmpty()) {
        queue.remove().run();
      }
    }
  }

  private final VirtualCluster cluster = VirtualCluster.of(1).nodes(2).joined();
  private final Pool pool = new Pool();
  private final List<Long> ran = new ArrayList<>();
  private final List<Boolean> roles = new ArrayList<>();

  private Coordinator.Builder on(int node) {
    return Coordinator.builder(cluster.node(node).memberlist());
  }

  private void report(Coordinator to, Executor executor, long second) {
    to.runOnce("job", Instant.ofEpochSecond(second), executor, () -> ran.add(second));
    cluster.advance(ofSeconds(1));
  }

  @Test
  void aRunWithoutAThreadIsCountedAsSkippedAndNeverRuns() {
    var coordinator = on(1).build();
    cluster.advance(ofSeconds(10));

    pool.shortage = true;
    report(coordinator, pool, 1);
    pool.shortage = false;
    report(coordinator, pool, 2);

    assertThat(ran).containsExactly(2L);
    assertThat(coordinator.skipped()).isOne();
    assertThat(coordinator.isBusy()).isFalse();
  }

  @Test
  void theListenerHearsOfTheRoleOnceThreadsAreBack() {
    pool.shortage = true;
    var coordinator = on(1).listener(pool, roles::add).build();
    cluster.advance(ofSeconds(10));
    assertThat(coordinator.isCoordinator()).isTrue();

    pool.shortage = false;
    cluster.advance(ofSeconds(1));

    assertThat(roles).containsExactly(true);
  }

  @Test
  void theListenerHearsNothingOfARoleThatWasGainedAndLostMeanwhile() {
    pool.shortage = true;
    var coordinator = on(1).listener(pool, roles::add).build();
    cluster.advance(ofSeconds(10));
    assertThat(coordinator.isCoordinator()).isTrue();

    pool.shortage = false;
    var unused = coordinator.handOver();
    cluster.advance(ofSeconds(1));

    assertThat(roles).isEmpty();
  }

  @Test
  void aListenerThatThrowsAtItsGrantHearsOfItOnceAndOfTheEnd() {
    var coordinator =
        on(1)
            .listener(
                Runnable::run,
                held -> {
                  roles.add(held);
                  if (held) {
                    throw new OutOfMemoryError("the listener's own");
                  }
                })
            .build();
    cluster.advance(ofSeconds(10));

    var unused = coordinator.handOver();
    cluster.advance(ofSeconds(1));

    assertThat(roles).containsExactly(true, false);
  }

  @Test
  void aRunFromBeforeTheStartIsMadeUpForOnceThreadsAreBack() {
    var asked = new ArrayList<Instant>();
    var first = on(1).build();
    var second = on(2).missed(pool, (job, due) -> asked.add(due)).build();
    cluster.advance(ofSeconds(6));
    var longJob = first.call("long", turn -> {}).orElseThrow();
    var unused = first.handOver();
    cluster.advance(ofSeconds(1));
    report(first, Runnable::run, 1);

    pool.shortage = true;
    first.close();
    longJob.close();
    cluster.advance(ofSeconds(3));
    assertThat(second.isCoordinator()).isTrue();
    pool.shortage = false;
    cluster.awaitUntil(() -> !asked.isEmpty(), ofSeconds(2));

    assertThat(asked).containsExactly(Instant.ofEpochSecond(1));
    report(second, pool, 1);
    assertThat(ran).containsExactly(1L);
  }
}
