package io.memberlist.cluster;

import static io.memberlist.cluster.CronJobs.SECOND;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Memberlist;
import io.memberlist.cluster.Coordinator.Turn;
import io.memberlist.simulator.SimCluster;
import io.memberlist.simulator.node.SimNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Jobs in a cluster with one seed, whose network never splits: an instance restarts before anybody
 * notices, the seed is away for minutes, the source of seeds fails while an instance starts, and a
 * periodic job moves. {@code -Dcoordinator.campaigns} sets the number of seeds.
 */
@Tag("long")
class ReturningInstancesCampaignTest {

  private static final int FAULTS = 4;
  private static final Duration CRON = ofSeconds(4);
  private static final Duration PERIOD = ofSeconds(16);

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("io.memberlist.cluster.CoordinatorCampaignTest#seeds")
  void noDueTimeRunsTwiceAndAPeriodicJobKeepsItsPeriod(long seed) {
    var campaign = new Campaign(seed);

    campaign.run();

    assertThat(campaign.dueTimes).doesNotHaveDuplicates();
    assertThat(campaign.tooEarly).isEmpty();
  }

  private static final class Campaign {
    final List<String> dueTimes = new ArrayList<>();
    final List<String> tooEarly = new ArrayList<>();

    private final Random random;
    private final SimCluster cluster;
    private final SimNode seedNode;
    private final Map<SimNode, Process> processes = new HashMap<>();
    private long sourceFailsUntil;
    private long periodEnds;

    Campaign(long seed) {
      random = new Random(seed * 7919);
      cluster = SimCluster.of(seed).nodes(3 + random.nextInt(2)).improved().withoutHash().off();
      seedNode = cluster.node(0);
    }

    void run() {
      cluster.nodes().forEach(this::start);
      for (int i = 0; i < FAULTS; i++) {
        settle();
        var other = cluster.node(1 + random.nextInt(cluster.size() - 1));
        switch (random.nextInt(4)) {
          case 0 -> restartUnnoticed(cluster.node(random.nextInt(cluster.size())));
          case 1 -> replace(seedNode, ofSeconds(125).plus(upTo(ofMinutes(1))));
          case 2 -> startWhileTheSourceFails(other);
          default -> replace(holder(), upTo(ofSeconds(3)));
        }
      }
      settle();
      long second = now() / SECOND / CRON.toSeconds() * CRON.toSeconds();
      cluster.run(ofSeconds(15));
      assertThat(dueTimes).contains("cron " + second, "workers " + second);
    }

    private void settle() {
      cluster.awaitConverged(ofMinutes(2));
      cluster.run(ofSeconds(15).plus(upTo(PERIOD)));
    }

    private SimNode holder() {
      return cluster.nodes().stream()
          .filter(node -> processes.get(node).coordinator.isCoordinator())
          .findFirst()
          .orElseThrow();
    }

    private void restartUnnoticed(SimNode node) {
      crash(node);
      cluster.run(upTo(ofMillis(500)));
      start(node);
    }

    private void replace(SimNode node, Duration away) {
      stop(node);
      cluster.run(away);
      start(node);
    }

    private void startWhileTheSourceFails(SimNode node) {
      stop(node);
      cluster.run(upTo(ofSeconds(20)));
      sourceFailsUntil = now() + upTo(ofSeconds(45)).toNanos();
      start(node);
    }

    private void crash(SimNode node) {
      var process = processes.get(node);
      process.scheduled = false;
      node.powerOff();
      if (process.hasJustRunPeriodicJob()) {
        periodEnds = 0; // The others may not have heard of that run's end.
      }
    }

    private void stop(SimNode node) {
      var process = processes.get(node);
      process.scheduled = false;
      cluster.runUntil(process.coordinator.handOver()::isDone, ofSeconds(20));
      cluster.runUntil(node.leave()::done, ofSeconds(20));
      process.node.shutdown();
    }

    private void start(SimNode node) {
      processes.put(node, new Process(node));
    }

    private List<String> askSource() {
      if (now() < sourceFailsUntil) {
        throw new IllegalStateException("the registry is down");
      }
      return List.of(seedNode.hostName());
    }

    private Duration upTo(Duration limit) {
      return ofMillis(1 + random.nextInt((int) limit.toMillis()));
    }

    private long now() {
      return cluster.clock().now();
    }

    private final class Process {
      final Memberlist node;
      final Coordinator coordinator;
      final boolean isWorker;
      boolean scheduled = true;
      private long periodicRunAt = -1;

      Process(SimNode machine) {
        isWorker = machine.number() > 0;
        node =
            machine.memberlist(
                machine.config().toBuilder().rejoinSeeds(Campaign.this::askSource).build());
        boolean unknown = now() < sourceFailsUntil;
        // As in the starter, an instance whose seeds lead only to itself does not wait.
        boolean waits = unknown || machine != seedNode;
        coordinator =
            Coordinator.builder(node)
                .joinWait(ofMinutes(1), () -> waits && node.numMembers() == 1)
                .build();
        coordinator.addJob("cron", "cron");
        coordinator.addJob("periodic", "fixedRate");
        node.start();
        machine.join(unknown ? List.of() : askSource(), ofSeconds(10));
        planCron();
        callPeriodic();
      }

      private void planCron() {
        long due = (now() / CRON.toNanos() + 1) * CRON.toNanos();
        cluster.clock().at(due, () -> callCron(due / SECOND));
      }

      private void callCron(long second) {
        if (scheduled) {
          for (var job : isWorker ? List.of("cron", "workers") : List.of("cron")) {
            coordinator.runOnce(
                job,
                Instant.ofEpochSecond(second),
                Runnable::run,
                () -> dueTimes.add(job + " " + second));
          }
          planCron();
        }
      }

      private void callPeriodic() {
        if (scheduled) {
          Consumer<Turn> run = this::runPeriodic;
          coordinator.periodic("periodic", PERIOD, run).ifPresent(run);
          cluster.clock().after(PERIOD, this::callPeriodic);
        }
      }

      private void runPeriodic(Turn turn) {
        if (now() < periodEnds - SECOND) {
          tooEarly.add(node.config().name() + " at " + now() / SECOND);
        }
        periodicRunAt = now();
        periodEnds = now() + PERIOD.toNanos();
        coordinator.ran("periodic", Duration.ZERO, null);
        turn.close();
      }

      boolean hasJustRunPeriodicJob() {
        return periodicRunAt >= 0 && now() - periodicRunAt < SECOND;
      }
    }
  }
}
