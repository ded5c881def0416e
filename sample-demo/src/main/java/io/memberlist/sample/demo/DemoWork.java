package io.memberlist.sample.demo;

import io.memberlist.cluster.Job;
import io.memberlist.sample.PriceList;
import io.memberlist.spring.internal.ui.Recorders;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;

/**
 * Runs the scheduled job and reads the prices that the page shows. Only demo nodes run the job,
 * because the node that serves the page cannot be killed. A single timer offers each run to all
 * active demo nodes, as if each had its own scheduler, and their coordinator executes it.
 */
final class DemoWork implements SmartLifecycle {

  private static final Logger log = LoggerFactory.getLogger(DemoWork.class);

  private static final long PERIOD_SECONDS = 2;
  private static final String JOB = "report";

  private final DemoNodes nodes;
  private final PriceList ownPrices;
  private final Recorders recorders;
  private volatile @Nullable ScheduledExecutorService scheduler;

  /** The nodes that the timeline last named as running the job. Confined to the scheduler. */
  private List<String> told = List.of();

  DemoWork(DemoNodes nodes, PriceList ownPrices, Recorders recorders) {
    this.nodes = nodes;
    this.ownPrices = ownPrices;
    this.recorders = recorders;
  }

  @Override
  public void start() {
    var started = Executors.newSingleThreadScheduledExecutor();
    var unused =
        started.scheduleWithFixedDelay(
            () -> due(started), PERIOD_SECONDS, PERIOD_SECONDS, TimeUnit.SECONDS);
    scheduler = started;
  }

  private void due(Executor executor) {
    var due = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    for (var node : nodes.all()) {
      try {
        if (node.observing()) {
          node.services()
              .coordinator()
              .runOnce(JOB, due, executor, () -> executor.execute(this::tell));
        }
      } catch (IllegalStateException e) {
        log.debug("{} has just been stopped", node.name(), e);
      }
    }
  }

  /** Adds an entry to the timeline if other nodes run the job than before. */
  private void tell() {
    var runners =
        holders()
            .filter(
                node -> lastRun(node).filter(run -> run.instance().equals(node.name())).isPresent())
            .map(DemoNode::name)
            .toList();
    if (runners.isEmpty() || runners.equals(told)) {
      return;
    }
    if (runners.size() > 1) {
      recorders.note("job", null, "Both sides run the job: " + String.join(" and ", runners));
    } else if (told.containsAll(runners)) {
      recorders.note("job", runners.getFirst(), "is again the only one that runs the job");
    } else if (!told.isEmpty()) {
      recorders.note(
          "job", runners.getFirst(), "runs the job now, after " + String.join(" and ", told));
    }
    told = runners;
  }

  private Stream<DemoNode> holders() {
    return nodes.all().stream()
        .filter(node -> node.observing() && node.services().coordinator().isCoordinator());
  }

  /** Returns the latest run that a node knows of, from its coordinator's record. */
  private static Optional<Job.Run> lastRun(DemoNode node) {
    return node.services().coordinator().jobs().stream().findFirst().map(Job::lastRun);
  }

  /** Raises the price on a demo node, or on the application's node if {@code node} is null. */
  void raisePrice(@Nullable DemoNode node) {
    (node == null ? ownPrices : node.services().prices()).raise(DemoPrices.PRODUCT);
  }

  /** Returns the job's current owners, and each active node's cached price and last known run. */
  Map<String, Object> describe() {
    var prices = new ArrayList<Map<String, Object>>();
    var runs = new ArrayList<Map<String, Object>>();
    prices.add(price(nodes.own().config().name(), ownPrices));
    for (var node : nodes.all()) {
      try {
        if (node.observing()) {
          prices.add(price(node.name(), node.services().prices()));
          lastRun(node).ifPresent(run -> runs.add(run(node.name(), run)));
        }
      } catch (IllegalStateException e) {
        log.debug("{} has just been stopped", node.name(), e);
      }
    }
    return Map.of(
        "prices", prices, "holders", holders().map(DemoNode::name).toList(), "runs", runs);
  }

  private static Map<String, Object> price(String node, PriceList prices) {
    return Map.of(
        "n", node, "cents", prices.cents(DemoPrices.PRODUCT), "reads", prices.databaseReads());
  }

  private static Map<String, Object> run(String node, Job.Run run) {
    return Map.of("n", node, "t", run.started().toEpochMilli(), "on", run.instance());
  }

  @Override
  public void stop() {
    var running = scheduler;
    scheduler = null;
    if (running != null) {
      running.shutdownNow();
    }
  }

  @Override
  public boolean isRunning() {
    return scheduler != null;
  }
}
