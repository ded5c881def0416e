package io.memberlist.eureka;

import io.memberlist.eureka.programs.Load;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/** Causes the faults of the table in one fleet. Each result has a cell for each of its callers. */
final class Trial {

  /** A call that takes this long has waited for a time-out. */
  private static final long SLOW_MILLIS = 500;

  /** Losses this close to the end of the window have not stopped. */
  private static final long END_MILLIS = 1000;

  private final Fleet fleet;
  private final Duration window;

  Trial(Fleet fleet, Duration window) {
    this.fleet = fleet;
    this.window = window;
  }

  List<String> measure(Row row) throws IOException, InterruptedException {
    var victim = fleet.victim();
    return switch (row) {
      case NEW -> firstCall(fleet.restart(victim, () -> {}));
      case READINESS -> observe(() -> victim.post("/database/false", ""));
      case BLOCKED -> observe(() -> victim.post("/block", ""));
      case VANISH -> observe(() -> victim.drop("meta l4proto { tcp, udp, icmp }"));
      case KILL -> observe(victim::kill);
      case CUT -> observe(() -> fleet.callers.forEach(Trial::cutOff));
      case SIGTERM -> observe(victim::terminate);
      case ROLLING -> rollingRestart();
    };
  }

  /** Undoes a row's fault, and waits until the callers use all instances again. */
  void recover(Row row) throws IOException, InterruptedException {
    var victim = fleet.victim();
    switch (row) {
      case NEW, ROLLING -> {}
      case READINESS -> victim.post("/database/true", "");
      case CUT -> fleet.callers.forEach(Host::stopDropping);
      case BLOCKED, KILL, SIGTERM -> fleet.restart(victim, victim::kill);
      case VANISH ->
          fleet.restart(
              victim,
              () -> {
                victim.kill();
                victim.stopDropping();
              });
    }
    if (row == Row.SIGTERM || fleet.registry == Registry.TUNED) {
      // Older news may still be on its way, and a lease is shorter until its first renewal.
      Thread.sleep(fleet.registry.delay.toMillis());
    }
    fleet.awaitCallsTo(fleet.instances);
  }

  private static void cutOff(Host caller) {
    caller.drop("th dport { 7946, 8761 }", "th sport { 7946, 8761 }");
  }

  private List<String> firstCall(long readyAt) {
    fleet.awaitCallsTo(fleet.instances);
    return fleet.callers.stream()
        .map(caller ->
            caller.callsSince(0).stream()
                .filter(call -> call.reached(fleet.victim()))
                .mapToLong(Call::start)
                .min()
                .orElseThrow())
        .map(first -> String.format(Locale.ROOT, "%.1f", Math.max(0, first - readyAt) / 1000.0))
        .toList();
  }

  /** Each instance is stopped as soon as the one before is ready again, as platforms do it. */
  private List<String> rollingRestart() throws IOException, InterruptedException {
    long from = System.currentTimeMillis();
    for (var instance : fleet.instances) {
      fleet.restart(
          instance,
          () -> {
            instance.terminate();
            instance.awaitExit();
          });
    }
    return count(from, System.currentTimeMillis() + window.toMillis());
  }

  private List<String> observe(Runnable fault) throws InterruptedException {
    long from = System.currentTimeMillis();
    fault.run();
    return count(from - SLOW_MILLIS, from + window.toMillis());
  }

  private List<String> count(long from, long to) throws InterruptedException {
    Thread.sleep(to - System.currentTimeMillis() + Load.DEADLINE_SECONDS * 1000L + SLOW_MILLIS);
    return fleet.callers.stream().map(caller -> cell(caller, from, to)).toList();
  }

  private static String cell(Host caller, long from, long to) {
    var calls = caller.callsSince(from).stream().filter(call -> call.start() < to).toList();
    if (calls.size() < 0.95 * Fleet.CALLS_PER_SECOND * (to - from) / 1000) {
      throw new AssertionError(caller.name() + " has made only " + calls.size() + " calls");
    }
    var lost = calls.stream().filter(Call::lost).toList();
    long slow = calls.stream().filter(call -> !call.lost() && call.millis() >= SLOW_MILLIS).count();
    return lost.size()
        + (lost.stream().anyMatch(call -> call.start() > to - END_MILLIS) ? "+" : "")
        + (slow > 0 ? " (" + slow + " slow)" : "");
  }
}
