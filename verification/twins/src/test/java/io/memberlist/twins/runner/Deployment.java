package io.memberlist.twins.runner;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;

/** The running instances of one twin, oldest first, and all that they share. */
final class Deployment implements AutoCloseable {

  static final class NotStartedException extends RuntimeException {
    private static final long serialVersionUID = 1;

    NotStartedException(Throwable cause) {
      super(cause);
    }
  }

  /** Lets a crash be noticed, and jobs and keys find their instances. */
  private static final Duration SETTLING = Duration.ofSeconds(10);

  final Twin twin;
  final Time time = new Time();
  final Work work = new Work();
  final Database database = new Database();
  final Queue<String> warnings = new ConcurrentLinkedQueue<>();
  final List<Instance> instances = new CopyOnWriteArrayList<>();

  private final Blueprint blueprint;
  private final String url = "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";
  private Instant hour = Instant.now().plus(1, ChronoUnit.DAYS).truncatedTo(ChronoUnit.HOURS);
  private int started;

  Deployment(Twin twin, Blueprint blueprint) {
    this.twin = twin;
    this.blueprint = blueprint;
    time.cluster.between(() -> instances.forEach(Instance::awaitListeners));
    Warnings.sendTo(warnings::add);
  }

  /** Starts an instance, whose seeds are the running ones. */
  Instance start(List<String> properties) {
    var instance = new Instance("instance-" + ++started, this, hour);
    var base = new ArrayList<>(List.of("memberlist.name=" + instance.name));
    base.add("spring.datasource.url=" + url);
    if (!instances.isEmpty()) {
      var seeds = instances.stream().map(it -> it.node.memberlist().localNode().addressText());
      base.add("memberlist.join.seeds=" + seeds.collect(Collectors.joining(",")));
      base.add("memberlist.join.fail-fast=true"); // A join in the background follows no clock.
    }
    var application = Blueprint.application(twin, blueprint.classes);
    try {
      time.call(
          Executors.callable(
              () -> instance.start(application, blueprint.arguments(twin, base, properties))));
    } catch (ExecutionException e) {
      throw new NotStartedException(e.getCause());
    }
    instances.add(instance);
    return instance;
  }

  /** Begins to stop an instance gracefully. */
  Future<?> beginStop(Instance instance) {
    instances.remove(instance);
    return time.begin(Executors.callable(instance.context::close));
  }

  void stop(Instance instance) {
    finish(beginStop(instance));
  }

  /** Ends an instance's node as in a crash. What the rest of it logs after that does not count. */
  void kill(Instance instance) {
    Warnings.sendTo(_ -> {});
    if (instance.node != null) {
      instance.node.kill();
    }
    stop(instance);
    Warnings.sendTo(warnings::add);
  }

  void finish(Future<?> code) {
    try {
      time.finish(code);
    } catch (ExecutionException e) {
      throw new AssertionError(e.getCause());
    }
  }

  void settle() {
    time.cluster.awaitConverged();
    time.pass(SETTLING);
  }

  /** Lets the next hour strike on all instances, and returns their scheduled calls. */
  List<Future<?>> strike() {
    hour = hour.plus(1, ChronoUnit.HOURS);
    var calls = new ArrayList<Future<?>>();
    instances.forEach(instance -> calls.addAll(instance.scheduler.strike(hour)));
    return calls;
  }

  /** Ends what a failure has left running. */
  @Override
  public void close() {
    work.release();
    instances.forEach(this::kill);
    time.cluster.close();
  }
}
