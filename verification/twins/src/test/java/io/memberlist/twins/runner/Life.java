package io.memberlist.twins.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Takes one twin through all {@linkplain Phase phases}, and compares it with the oracle after each
 * step. Every phase has rounds, in which users read on all instances, one acts on one instance, an
 * hour strikes, and they read again.
 */
final class Life<T> {

  private static final Duration PAUSE = Duration.ofMillis(2200);
  private static final Duration LONG_WORK = Duration.ofSeconds(25);

  /** The manual promises fresh entries two seconds after a pause. */
  private static final Duration ARRIVAL = Duration.ofSeconds(2);

  private final Program<T> program;
  private final Deployment deployment;
  private final Oracle oracle;
  private final Time time;
  private final List<Instance> instances;
  private final Twin twin;
  private Phase phase = Phase.START;
  private int round;

  Life(Program<T> program, Deployment deployment, Oracle oracle) {
    this.program = program;
    this.deployment = deployment;
    this.oracle = oracle;
    time = deployment.time;
    instances = deployment.instances;
    twin = deployment.twin;
  }

  void run() {
    IntStream.range(0, twin == Twin.THREE ? 3 : 1).forEach(_ -> deployment.start(List.of()));
    deployment.settle();
    round(this::calmly);

    enter(Phase.CALM);
    round(this::calmly);
    round(this::calmly);

    enter(Phase.ROLLING_RESTART);
    for (int replaced = 0; replaced < 3; replaced++) {
      onThree(() -> {
        deployment.start(program.nextVersion);
        deployment.stop(instances.getFirst());
        deployment.settle();
      });
      round(this::calmly);
    }

    enter(Phase.KILL);
    onThree(() -> {
      deployment.kill(instances.getFirst());
      deployment.settle();
      deployment.start(program.nextVersion);
      deployment.settle();
    });
    round(this::calmly);

    enter(Phase.PAUSE);
    round(twin == Twin.THREE ? this::duringPause : this::calmly);

    enter(Phase.STOP_DURING_WORK);
    round(twin == Twin.THREE ? this::duringStop : this::calmly);
    round(this::calmly);

    if (!program.stray.isEmpty()) {
      enter(Phase.STRAY);
      onThree(this::startStray);
      round(this::calmly);
    }

    enter(Phase.END);
    List.copyOf(instances).reversed().forEach(deployment::stop);
    expect("the work at the end", "", deployment.work.done, UnaryOperator.identity());
    checkWarnings();
  }

  private void enter(Phase next) {
    phase = next;
    var mishap = program.mishaps.get(next);
    if (mishap != null) {
      onThree(() -> {
        mishap.accept(beanOf(instances.getFirst()));
        deployment.settle();
      });
    }
  }

  private void onThree(Runnable step) {
    if (twin == Twin.THREE) {
      step.run();
    }
  }

  /** Plays a round. {@code play} acts on the given instance, and lets the hour strike. */
  private void round(Consumer<Instance> play) {
    round++;
    var actor =
        instances.get(phase == Phase.CALM ? round % instances.size() : instances.size() - 1);
    // A new instance gets the action as its first request.
    read(
        "a read before the action",
        instances.stream()
            .filter(it -> it != actor || phase == Phase.CALM || twin != Twin.THREE)
            .toList());
    play.accept(actor);
    time.pass(ARRIVAL);
    expect("the work", "", deployment.work.done, UnaryOperator.identity());
    for (var instance : instances) {
      var change = instance == actor ? UnaryOperator.<String>identity() : program.onOthers;
      expect("the news", " on " + instance.name, instance.heard, change);
    }
    time.pass(ARRIVAL); // Work that ran late may have sent something.
    read("a read after the action", instances);
    checkWarnings();
  }

  private void calmly(Instance actor) {
    act(actor);
    time.pass(ARRIVAL);
    deployment.strike().forEach(deployment::finish);
  }

  private void duringPause(Instance actor) {
    instances.getFirst().node.pause(PAUSE);
    act(actor);
    time.pass(PAUSE.plus(ARRIVAL));
    deployment.strike().forEach(deployment::finish);
  }

  private void duringStop(Instance actor) {
    act(actor);
    var work = deployment.work;
    work.hold();
    var calls = deployment.strike();
    time.passUntil(() -> work.held() >= calls.stream().filter(call -> !call.isDone()).count());
    var busy = work.busy();
    var stop = deployment.beginStop(busy.orElse(actor));
    if (busy.isPresent()) {
      time.passUntil(() -> Time.isBlocked(stop));
      time.pass(LONG_WORK);
    }
    work.release();
    deployment.finish(stop);
    deployment.settle();
    calls.forEach(deployment::finish);
  }

  private void startStray() {
    int earlier = deployment.warnings.size();
    deployment.start(program.stray);
    time.passUntil(
        () -> deployment.warnings.stream().skip(earlier).anyMatch(it -> it.contains("not join")));
    time.pass(Duration.ofMinutes(3));
  }

  private void act(Instance actor) {
    var outcome =
        call(
            actor,
            bean -> {
              program.action.accept(bean, round);
              return "done";
            });
    compare("the action", " on " + actor.name, List.of(outcome), UnaryOperator.identity());
  }

  /** Reads twice on each instance, so that a cache which has stopped caching shows too. */
  private void read(String what, List<Instance> where) {
    for (var instance : where) {
      if (program.readsLag && twin != Twin.PLAIN) {
        var expected = oracle.at(round, what).getFirst();
        time.passUntil(() -> call(instance, program.reading).equals(expected));
      }
      var first = call(instance, program.reading);
      int loads = deployment.database.loads();
      var second = call(instance, program.reading);
      var again = "again: " + second + ", loads: " + (deployment.database.loads() - loads);
      compare(what, " on " + instance.name, List.of(first, again), UnaryOperator.identity());
    }
  }

  private T beanOf(Instance instance) {
    return instance.context.getBean(program.bean);
  }

  private String call(Instance instance, Function<T, ?> code) {
    try {
      return String.valueOf(time.<Object>call(() -> code.apply(beanOf(instance))));
    } catch (ExecutionException e) {
      if (twin == Twin.PLAIN) {
        throw new AssertionError("The program fails without the starter", e.getCause());
      }
      return "thrown: " + e.getCause();
    }
  }

  /** Waits for as many lines as the oracle has, because other threads add them, and takes them. */
  private void expect(
      String what, String where, Queue<String> lines, UnaryOperator<String> change) {
    if (twin != Twin.PLAIN) {
      int count = oracle.at(round, what).size();
      time.passUntil(() -> lines.stream().filter(line -> !isAllowed(line)).count() >= count);
    }
    compare(what, where, take(lines).filter(line -> !isAllowed(line)).toList(), change);
  }

  private void compare(
      String what, String where, List<String> lines, UnaryOperator<String> change) {
    if (twin == Twin.PLAIN) {
      oracle.record(round, what, lines);
    } else {
      assertThat(lines)
          .as("%s%s, %s; warnings: %s", what, where, this, deployment.warnings)
          .containsExactlyInAnyOrderElementsOf(
              oracle.at(round, what).stream().map(change).toList());
    }
  }

  private void checkWarnings() {
    var lines = take(deployment.warnings).toList();
    if (twin == Twin.PLAIN) {
      lines.forEach(oracle::recordWarning);
    }
    assertThat(lines.stream().filter(line -> !oracle.warns(line) && !isAllowed(line)))
        .as("the new lines above INFO, %s", this)
        .isEmpty();
  }

  private boolean isAllowed(String line) {
    return Allowed.admits(program.allowed, twin, phase, line);
  }

  private static Stream<String> take(Queue<String> lines) {
    return Stream.generate(lines::poll).takeWhile(Objects::nonNull);
  }

  @Override
  public String toString() {
    return "%s, in round %d (%s), seed %d".formatted(twin, round, phase, time.cluster.seed());
  }
}
