package io.memberlist.simulator.campaign;

import io.memberlist.simulator.time.SimClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Faults of one kind that may overlap, each of which lasts its own time. Two of them may concern
 * the same link, so the end of one repairs all and applies the others again.
 */
final class TimedFaults {

  private final SimClock clock;
  private final Runnable repairAll;
  private final List<Runnable> inForce = new ArrayList<>();

  TimedFaults(SimClock clock, Runnable repairAll) {
    this.clock = clock;
    this.repairAll = repairAll;
  }

  /** Applies a fault for a time. It may be applied repeatedly, and must do the same each time. */
  void add(Runnable fault, Duration time) {
    inForce.add(fault);
    fault.run();
    clock.after(
        time,
        () -> {
          if (inForce.remove(fault)) {
            repairAll.run();
            inForce.forEach(Runnable::run);
          }
        });
  }

  /** Ends all faults before their time. */
  void end() {
    inForce.clear();
    repairAll.run();
  }
}
