package io.memberlist.sample.demo;

import io.memberlist.cluster.Ownership;
import io.memberlist.sample.ShardController;
import io.memberlist.spring.internal.ui.ClusterViews;
import io.memberlist.spring.internal.ui.OverviewSource;
import io.memberlist.spring.internal.ui.Recorders;
import io.memberlist.spring.internal.ui.ShardTable;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;

/**
 * Gives the page access to all nodes of this process, so it can show each one's member list. It
 * also keeps their timelines up to date while no page is open.
 */
final class DemoViews implements ClusterViews, SmartLifecycle {

  private static final Logger log = LoggerFactory.getLogger(DemoViews.class);
  private static final long PERIOD_MILLIS = 250;

  private final DemoNodes nodes;
  private final Recorders recorders;
  private final DemoWork work;
  private final Ownership ownership;
  private final OverviewSource overview;
  private volatile @Nullable ScheduledExecutorService timer;

  DemoViews(
      DemoNodes nodes,
      Recorders recorders,
      DemoWork work,
      Ownership ownership,
      OverviewSource overview) {
    this.overview = overview;
    this.work = work;
    this.ownership = ownership;
    this.nodes = nodes;
    this.recorders = recorders;
  }

  @Override
  public List<View> views() {
    var own = nodes.own();
    var views = new ArrayList<View>();
    views.add(new View(own.config().name(), own, true));
    for (var node : nodes.all()) {
      views.add(new View(node.name(), node.memberlist(), node.observing()));
    }
    return views;
  }

  @Override
  public boolean all() {
    return true;
  }

  @Override
  public Map<String, Object> shared() {
    var shared = new LinkedHashMap<>(nodes.propagation().update(this, recorders));
    shared.put("work", work.describe());
    return shared;
  }

  @Override
  public List<ShardTable> shards(View view) {
    var shards =
        ShardController.orders(
            nodes.find(view.name()).<Ownership>map(DemoNode::ownership).orElse(ownership));
    return List.of(new ShardTable(shards.name(), shards.count(), shards::ownerOf));
  }

  @Override
  public Optional<OverviewSource> overview(View view) {
    return nodes
        .find(view.name())
        .map(node -> node.services().overviewSource())
        .or(() -> Optional.of(overview));
  }

  @Override
  public String controls() {
    return DemoController.PATH;
  }

  @Override
  public List<List<String>> cut() {
    return nodes.network().groups();
  }

  @Override
  public void start() {
    var started =
        Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("demo-views").daemon().factory());
    var unused =
        started.scheduleWithFixedDelay(this::record, 0, PERIOD_MILLIS, TimeUnit.MILLISECONDS);
    timer = started;
  }

  private void record() {
    try {
      nodes.propagation().update(this, recorders);
      views().stream()
          .filter(View::observing)
          .forEach(view -> recorders.of(view.name()).shards(shards(view)));
    } catch (RuntimeException e) { // an exception would cancel all further runs
      log.error("Failed to update the timelines", e);
    }
  }

  @Override
  public void stop() {
    var running = timer;
    timer = null;
    if (running != null) {
      running.shutdownNow();
    }
  }

  @Override
  public boolean isRunning() {
    return timer != null;
  }
}
