package io.memberlist.cluster;

import static io.memberlist.cluster.CronJobs.SECOND;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Memberlist;
import io.memberlist.cluster.Coordinator.Turn;
import io.memberlist.cluster.internal.runnow.RunRequests;
import io.memberlist.simulator.SimCluster;
import io.memberlist.simulator.node.SimNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Rollouts that restart half of six instances together, and two of the three seeds among them. The
 * application has a cron job, a job that every instance calls, and two consecutive steps of {@code
 * runOnce}. {@code -Dcoordinator.campaigns} sets the number of random seeds.
 */
@Tag("long")
class HalvesCampaignTest {

  private static final int ROLLOUTS = 3;
  private static final int STEPS_EVERY = 30;
  private static final Duration IMPORT = ofSeconds(9);
  private static final Duration DIGEST = ofMillis(500);

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("io.memberlist.cluster.CoordinatorCampaignTest#seeds")
  void nothingRunsTwiceOrOutOfOrder(long seed) {
    var campaign = new Campaign(seed);

    campaign.run();

    assertThat(campaign.dueTimes).doesNotHaveDuplicates().anyMatch(it -> it.startsWith("invoice"));
    assertThat(campaign.invoicesBeforeTheirImport).isEmpty();
  }

  private static final class Campaign {
    final List<String> dueTimes = new ArrayList<>();
    final List<Long> invoicesBeforeTheirImport = new ArrayList<>();

    private final Set<Long> imported = new HashSet<>();
    private final Random random;
    private final SimCluster cluster;
    private final List<String> seeds;
    private final Map<SimNode, Process> processes = new HashMap<>();
    private int digests;

    Campaign(long seed) {
      random = new Random(seed * 7919);
      cluster = SimCluster.of(seed).nodes(6).improved().withoutHash().off();
      seeds = cluster.nodes().stream().limit(3).map(SimNode::hostName).toList();
    }

    void run() {
      cluster.nodes().forEach(this::start);
      callDigestEverywhere();
      assertThat(digests).as("runs for a start of all instances").isOne();
      for (int i = 0; i < ROLLOUTS; i++) {
        var order = new ArrayList<>(cluster.nodes());
        Collections.shuffle(order.subList(0, 3), random);
        Collections.shuffle(order.subList(3, 6), random);
        Collections.swap(order, 2, 3);
        Collections.rotate(order, 3 * random.nextInt(2));
        restartTogether(order.subList(0, 3));
        restartTogether(order.subList(3, 6));
        cluster.awaitConverged(ofMinutes(2));
        cluster.run(ofSeconds(15).plus(upTo(ofSeconds(STEPS_EVERY))));
        callDigestEverywhere();
        // One for the first call, one for the holder's own, and one for all calls during those
        // runs.
        assertThat(digests).as("runs for an event on all instances").isBetween(1, 3);
      }
    }

    private void callDigestEverywhere() {
      digests = 0;
      for (var node : cluster.nodes()) {
        cluster.clock().after(upTo(ofMillis(20)), processes.get(node)::callDigest);
      }
      cluster.run(ofSeconds(20));
    }

    /** Returns once the new instances have joined, which is when a platform would go on. */
    private void restartTogether(List<SimNode> half) {
      var old = half.stream().map(processes::get).toList();
      for (var node : half) {
        var process = processes.get(node);
        var away = upTo(ofSeconds(3));
        Runnable restart = () -> cluster.clock().after(away, () -> start(node));
        cluster.clock().after(upTo(ofMillis(300)), () -> process.stop(restart));
      }
      BooleanSupplier replaced =
          () -> half.stream().map(processes::get).allMatch(it -> !old.contains(it) && it.joined);
      cluster.runUntil(replaced, ofMinutes(2));
      assertThat(replaced.getAsBoolean()).isTrue();
      cluster.run(upTo(ofSeconds(10)));
    }

    private void start(SimNode node) {
      processes.put(node, new Process(node));
    }

    private void when(BooleanSupplier done, Runnable next) {
      if (done.getAsBoolean()) {
        next.run();
      } else {
        cluster.clock().after(ofMillis(20), () -> when(done, next));
      }
    }

    private Duration upTo(Duration limit) {
      return ofMillis(1 + random.nextInt((int) limit.toMillis()));
    }

    private final class Process {
      final SimNode machine;
      final Memberlist node;
      final Coordinator coordinator;
      final RunRequests requests;
      boolean joined;
      private boolean scheduled = true;

      /** The tasks of the one thread that runs the steps. Each reports its end. */
      private final Queue<Consumer<Runnable>> tasks = new ArrayDeque<>();

      Process(SimNode machine) {
        this.machine = machine;
        node = machine.memberlist(machine.config().toBuilder().rejoinSeeds(() -> seeds).build());
        coordinator = Coordinator.builder(node).joinWait(ofMinutes(1), this::isSearching).build();
        coordinator.addJob("cron", "cron");
        coordinator.addJob("digest", "never");
        requests = RunRequests.open(node, coordinator.election(), (job, turn) -> digest(turn));
        node.start();
        join();
        planTick();
      }

      /** As in the starter, the search ends with the first other member. */
      private boolean isSearching() {
        joined |= node.numMembers() > 1;
        return !joined;
      }

      private void join() {
        if (scheduled) {
          machine.join(
              seeds,
              ofSeconds(10),
              result -> {
                if (result.others() == 0) {
                  cluster.clock().after(ofSeconds(1).plus(upTo(ofSeconds(1))), this::join);
                }
              });
        }
      }

      void stop(Runnable next) {
        scheduled = false;
        when(
            coordinator.handOver()::isDone,
            () ->
                when(
                    machine.leave()::done,
                    () -> {
                      node.shutdown();
                      next.run();
                    }));
      }

      private void planTick() {
        long second = cluster.clock().now() / SECOND + 1;
        cluster.clock().at(second * SECOND, () -> tick(second));
      }

      private void tick(long second) {
        if (!scheduled) {
          return;
        }
        coordinator.runOnce(
            "cron",
            Instant.ofEpochSecond(second),
            Runnable::run,
            () -> dueTimes.add("cron " + second));
        if (second % STEPS_EVERY == 0) {
          submit(end -> step("import", second, () -> step("invoice", second, end)));
        }
        planTick();
      }

      /** Like the starter's {@code runOnce}, which returns when the work has ended here. */
      private void step(String name, long second, Runnable returned) {
        Consumer<Turn> late = turn -> submit(end -> work(name, second, turn, end));
        var unused =
            coordinator
                .due(name, Instant.ofEpochSecond(second), late)
                .thenAccept(now ->
                    now.ifPresentOrElse(turn -> work(name, second, turn, returned), returned));
      }

      private void work(String name, long second, Turn turn, Runnable ended) {
        dueTimes.add(name + " " + second);
        boolean isImport = name.equals("import");
        if (!isImport && !imported.contains(second)) {
          invoicesBeforeTheirImport.add(second);
        }
        Runnable end =
            () -> {
              imported.add(second);
              turn.close();
              ended.run();
            };
        cluster.clock().after(isImport ? IMPORT : ofMillis(50), end);
      }

      private void submit(Consumer<Runnable> task) {
        tasks.add(task);
        if (tasks.size() == 1) {
          task.accept(this::runNextTask);
        }
      }

      private void runNextTask() {
        tasks.remove();
        if (!tasks.isEmpty()) {
          tasks.element().accept(this::runNextTask);
        }
      }

      void callDigest() {
        coordinator
            .election()
            .callIfHolder("digest")
            .ifPresentOrElse(
                turn -> {
                  var unused = digest(turn);
                },
                () -> requests.forward("digest", () -> {}));
      }

      private CompletableFuture<Job.Run> digest(Turn turn) {
        digests++;
        var result = new CompletableFuture<Job.Run>();
        Runnable end =
            () -> {
              var run = coordinator.election().ran("digest", DIGEST, null);
              turn.close();
              result.complete(run);
            };
        cluster.clock().after(DIGEST, end);
        return result;
      }
    }
  }
}
