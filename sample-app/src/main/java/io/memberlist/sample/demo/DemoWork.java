package io.memberlist.sample.demo;

import io.memberlist.sample.PriceList;
import io.memberlist.spring.ui.Recorders;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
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
  private static final int RUNS_SHOWN = 8;

  private record Run(long number, String node, Instant due) {}

  private final DemoNodes nodes;
  private final PriceList ownPrices;
  private final Recorders recorders;
  private final Deque<Run> runs = new ArrayDeque<>();
  private volatile @Nullable ScheduledExecutorService scheduler;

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
              .runOnce("report", due, executor, () -> ran(node.name(), due));
        }
      } catch (IllegalStateException e) {
        log.debug("{} has just been stopped", node.name(), e);
      }
    }
  }

  private synchronized void ran(String node, Instant due) {
    var last = runs.peekFirst();
    // Report a new owner only if it made neither of the last two runs. During a partition both
    // sides run the job, which would otherwise flood the timeline.
    if (last != null && runs.stream().limit(2).noneMatch(run -> run.node().equals(node))) {
      recorders.note("job", node, "runs the job now, after " + last.node());
    }
    runs.addFirst(new Run(last == null ? 1 : last.number() + 1, node, due));
    if (runs.size() > RUNS_SHOWN) {
      runs.removeLast();
    }
  }

  /** Raises the price on a demo node, or on the application's node if {@code node} is null. */
  void raisePrice(@Nullable DemoNode node) {
    (node == null ? ownPrices : node.services().prices()).raise(DemoPrices.PRODUCT);
  }

  /** Returns the job's current owners, its latest runs, and each active node's cached price. */
  Map<String, Object> describe() {
    var prices = new ArrayList<Map<String, Object>>();
    var holders = new ArrayList<String>();
    prices.add(price(nodes.own().config().name(), ownPrices));
    for (var node : nodes.all()) {
      try {
        if (node.observing()) {
          prices.add(price(node.name(), node.services().prices()));
          if (node.services().coordinator().isCoordinator()) {
            holders.add(node.name());
          }
        }
      } catch (IllegalStateException e) {
        log.debug("{} has just been stopped", node.name(), e);
      }
    }
    return Map.of("prices", prices, "holders", holders, "runs", latestRuns());
  }

  private static Map<String, Object> price(String node, PriceList prices) {
    return Map.of(
        "n", node, "cents", prices.cents(DemoPrices.PRODUCT), "reads", prices.databaseReads());
  }

  private synchronized List<Map<String, Object>> latestRuns() {
    return runs.stream()
        .map(
            run ->
                Map.<String, Object>of(
                    "number", run.number(), "n", run.node(), "t", run.due().toEpochMilli()))
        .toList();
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
