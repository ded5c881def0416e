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
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.slf4j.LoggerFactory;

/** An application whose instances each have their own jobs, readiness and clock. */
class DifferingInstances implements Scenario {

  static final long SECOND = 1_000_000_000L;

  record Due(String job, long second) {}

  record Run(Due due, App on, long at) {}

  /** One instance. Its cron jobs are due when its clock reaches a multiple of their seconds. */
  final class App {
    final Instance instance;
    final Map<String, Integer> jobs = new TreeMap<>();
    boolean ready = true;
    boolean scheduling = true;
    long aheadSeconds;
    Coordinator coordinator;

    App(Instance instance) {
      this.instance = instance;
    }

    App has(String job, int seconds) {
      jobs.put(job, seconds);
      return this;
    }

    void report(Due due) {
      var unused =
          coordinator
              .due(due.job, Instant.ofEpochSecond(due.second), turn -> run(due, turn))
              .thenAccept(now -> now.ifPresent(turn -> run(due, turn)));
    }

    void run(Due due, Turn turn) {
      runs.add(new Run(due, this, now()));
      var length = jobLength;
      after(
          length,
          () -> {
            coordinator.ran(due.job, length, null);
            turn.close();
          });
    }

    /** Runs an action after a delay, or after a pause that lasts longer. */
    void after(Duration delay, Runnable action) {
      cluster
          .clock()
          .after(
              delay,
              () -> {
                if (instance.stalled()) {
                  after(Duration.ofMillis(10), action);
                } else if (instance.running()) {
                  action.run();
                }
              });
    }

    @Override
    public String toString() {
      return instance.toString();
    }
  }

  final SimCluster cluster;
  final Map<Instance, App> apps = new LinkedHashMap<>();
  final List<Run> runs = new ArrayList<>();
  final Map<Due, List<App>> seen = new LinkedHashMap<>();
  Duration jobLength = Duration.ofMillis(50);

  /** Sets up each instance that is launched. */
  Consumer<App> traits = app -> {};

  UnaryOperator<Coordinator.Builder> settings = builder -> builder;

  private final ListAppender<ILoggingEvent> log = new ListAppender<>();

  DifferingInstances(SimCluster cluster) {
    this.cluster = cluster;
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
    var app = new App(instance);
    traits.accept(app);
    var builder =
        Coordinator.builder(instance.memberlist())
            .ready(() -> app.ready)
            .clock(() -> Instant.ofEpochSecond(app.aheadSeconds, now()))
            .missed(
                task -> app.after(Duration.ofMillis(1), task),
                (job, due) -> app.report(new Due(job, due.getEpochSecond())));
    app.coordinator = settings.apply(builder).build();
    app.jobs.forEach((job, seconds) -> app.coordinator.addJob(job, "every " + seconds));
    apps.put(instance, app);
  }

  @Override
  public void stopping(Instance instance) {
    var done = apps.get(instance).coordinator.handOver();
    cluster.clock().runUntil(() -> done.isDone() || instance.exited(), Duration.ofSeconds(16));
  }

  private void tick(long second) {
    cluster.clock().at((second + 1) * SECOND, () -> tick(second + 1));
    for (var app : staying()) {
      app.jobs.forEach((job, seconds) -> {
        var due = new Due(job, second + app.aheadSeconds);
        if (app.scheduling && !app.instance.stalled() && due.second % seconds == 0) {
          seen.computeIfAbsent(due, key -> new ArrayList<>()).add(app);
          app.after(Duration.ZERO, () -> app.report(due));
        }
      });
    }
  }

  /** Returns the instances that run and are not stopping, the oldest first. */
  List<App> staying() {
    return apps.values().stream()
        .filter(app -> app.instance.running() && !app.instance.stopping())
        .toList();
  }

  long now() {
    return cluster.clock().now();
  }

  /** Lets some seconds pass, and returns the instance of each run of a job in them. */
  List<App> runsIn(int seconds, String job) {
    int before = runs.size();
    cluster.run(Duration.ofSeconds(seconds));
    return runs.stream().skip(before).filter(run -> run.due.job.equals(job)).map(Run::on).toList();
  }

  List<Due> ranTwice() {
    var once = new HashSet<Due>();
    return runs.stream().map(Run::due).filter(due -> !once.add(due)).toList();
  }

  /** Returns the due times from the given second on that have not run, except the latest. */
  List<Due> neverRan(long from) {
    var ran = runs.stream().map(Run::due).collect(Collectors.toSet());
    return seen.keySet().stream()
        .filter(due -> due.second >= from && due.second < now() / SECOND - 1 && !ran.contains(due))
        .toList();
  }

  Set<Due> reported() {
    return log.list.stream()
        .filter(line -> line.getMessage().startsWith("Skipped {}, due at"))
        .map(ILoggingEvent::getArgumentArray)
        .map(values -> new Due((String) values[0], ((Instant) values[1]).getEpochSecond()))
        .collect(Collectors.toSet());
  }

  /**
   * Returns whether the log says that a job, whose runs nobody remembers, begins just after this.
   */
  boolean isBeforeItsBeginning(Due due) {
    return log.list.stream()
        .filter(line -> line.getMessage().startsWith("No instance has run"))
        .map(ILoggingEvent::getArgumentArray)
        .filter(values -> values[0].equals(due.job))
        .map(values -> ((Instant) values[1]).getEpochSecond() - due.second)
        .anyMatch(seconds -> seconds > 0 && seconds < 10);
  }

  List<String> warnings() {
    return log.list.stream()
        .filter(line -> line.getLevel() == Level.WARN)
        .map(ILoggingEvent::getFormattedMessage)
        .toList();
  }

  void forgetLog() {
    log.list.clear();
  }
}
