package io.memberlist.cluster;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.memberlist.cluster.Coordinator.Turn;
import io.memberlist.simulator.SimCluster;
import io.memberlist.simulator.campaign.Instance;
import io.memberlist.simulator.campaign.Scenario;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.slf4j.LoggerFactory;

/**
 * An application with one cron job that is due every second, and sixty that are due once a minute,
 * each of which stands for a nightly job. It records what runs where, and what is reported.
 */
class CronJobs implements Scenario {

  static final String EVERY_SECOND = "every-second";
  static final long SECOND = 1_000_000_000L;

  record Due(String job, long second) {}

  record Run(Due due, Instance on, long at) {}

  final SimCluster cluster;
  final Map<Instance, Coordinator> coordinators = new LinkedHashMap<>();
  final List<Run> runs = new ArrayList<>();
  final Map<Due, List<Instance>> seen = new LinkedHashMap<>();
  final List<String> events = new ArrayList<>();
  final Set<Instance> unscheduled = new LinkedHashSet<>();
  Duration jobLength = Duration.ofMillis(50);
  boolean inherits = true;
  boolean nightly = true;
  long longestOverlapNanos;

  private final BiFunction<Instance, Coordinator.Builder, Coordinator.Builder> settings;
  private final ListAppender<ILoggingEvent> log = new ListAppender<>();
  private final Set<Instance> late = new LinkedHashSet<>();
  private long singleAt;

  CronJobs(
      SimCluster cluster, BiFunction<Instance, Coordinator.Builder, Coordinator.Builder> settings) {
    this.cluster = cluster;
    this.settings = settings;
    var logger = (Logger) LoggerFactory.getLogger("io.memberlist.cluster.coordinator");
    logger.detachAndStopAllAppenders();
    logger.setAdditive(Boolean.getBoolean("coordinator.log"));
    logger.setLevel(Level.INFO);
    logger.addAppender(log);
    log.start();
    cluster.clock().at(SECOND, () -> tick(1));
  }

  @Override
  public void launch(Instance instance) {
    var builder =
        Coordinator.builder(instance.memberlist())
            .listener(
                Runnable::run, held -> events.add(instance + (held ? " granted" : " revoked")));
    if (inherits) {
      builder.missed(
          task -> cluster.clock().after(Duration.ofMillis(1), () -> whenAwake(instance, task)),
          (job, due) -> report(instance, new Due(job, due.getEpochSecond())));
    }
    coordinators.put(instance, settings.apply(instance, builder).build());
  }

  @Override
  public void stopping(Instance instance) {
    var coordinator = coordinators.get(instance);
    if (coordinator != null) {
      var done = coordinator.handOver();
      cluster.clock().runUntil(() -> done.isDone() || instance.exited(), Duration.ofSeconds(16));
    }
  }

  private void tick(long second) {
    cluster.clock().at((second + 1) * SECOND, () -> tick(second + 1));
    for (var instance : List.copyOf(coordinators.keySet())) {
      if (instance.running() && !instance.stopping() && !unscheduled.contains(instance)) {
        if (nightly) {
          whenAwake(instance, () -> fire(instance, new Due("nightly-" + second % 60, second)));
        }
        // After a pause, a scheduler runs the first due time that it has missed, and no other.
        if (late.add(instance)) {
          whenAwake(
              instance,
              () -> {
                late.remove(instance);
                fire(instance, new Due(EVERY_SECOND, second));
              });
        }
      }
    }
  }

  private void fire(Instance instance, Due due) {
    if (!instance.running()) {
      return;
    }
    seen.computeIfAbsent(due, key -> new ArrayList<>()).add(instance);
    report(instance, due);
  }

  private void report(Instance instance, Due due) {
    var unused =
        coordinators
            .get(instance)
            .due(due.job, Instant.ofEpochSecond(due.second), turn -> run(instance, due, turn))
            .thenAccept(now -> now.ifPresent(turn -> run(instance, due, turn)));
  }

  private void run(Instance instance, Due due, Turn turn) {
    runs.add(new Run(due, instance, now()));
    cluster.clock().after(jobLength, () -> whenAwake(instance, turn::close));
  }

  private void whenAwake(Instance instance, Runnable action) {
    if (instance.stalled()) {
      cluster.clock().after(Duration.ofMillis(10), () -> whenAwake(instance, action));
    } else if (!instance.exited()) {
      action.run();
    }
  }

  @Override
  public void check() {
    singleAt = acting().size() > 1 ? singleAt : now();
    longestOverlapNanos = Math.max(longestOverlapNanos, now() - singleAt);
  }

  long now() {
    return cluster.clock().now();
  }

  List<Instance> acting() {
    return coordinators.keySet().stream()
        .filter(each -> each.running() && !each.stalled() && coordinators.get(each).isCoordinator())
        .toList();
  }

  Set<Optional<String>> named() {
    return coordinators.keySet().stream()
        .filter(Instance::running)
        .map(each -> coordinators.get(each).current())
        .collect(Collectors.toSet());
  }

  List<Due> ranTwice() {
    var once = new LinkedHashSet<Due>();
    return runs.stream().map(Run::due).filter(due -> !once.add(due)).toList();
  }

  /** Returns the due times from the given second on that have not run, except the latest. */
  List<Due> neverRan(long from) {
    var ran = runs.stream().map(Run::due).collect(Collectors.toSet());
    return seen.keySet().stream()
        .filter(due -> due.second >= from && due.second < now() / SECOND - 1 && !ran.contains(due))
        .toList();
  }

  /**
   * Returns the due times that the log calls skipped. That takes a warning, unless each instance
   * that saw the due time was starting then, or has ended since.
   */
  Set<Due> reported() {
    var reported = new LinkedHashSet<>(skippedAt(Level.INFO));
    reported.removeIf(due -> seen.get(due).stream().anyMatch(each -> wasSettled(each, due)));
    reported.addAll(skippedAt(Level.WARN));
    return reported;
  }

  private static boolean wasSettled(Instance instance, Due due) {
    return !instance.exited() && due.second * SECOND - instance.launchedAt() > 15 * SECOND;
  }

  private Set<Due> skippedAt(Level level) {
    return log.list.stream()
        .filter(line -> line.getLevel() == level && line.getMessage().contains("due at"))
        .map(ILoggingEvent::getArgumentArray)
        .map(values -> new Due((String) values[0], ((Instant) values[1]).getEpochSecond()))
        .collect(Collectors.toSet());
  }

  List<String> warnings() {
    return log.list.stream()
        .filter(line -> line.getLevel() == Level.WARN)
        .map(ILoggingEvent::getFormattedMessage)
        .toList();
  }
}
