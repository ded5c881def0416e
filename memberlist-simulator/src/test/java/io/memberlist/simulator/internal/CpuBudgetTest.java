package io.memberlist.simulator.internal;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.simulator.time.SimClock;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CpuBudgetTest {

  private final SimClock clock = new SimClock();
  private final CpuBudget budget = new CpuBudget(clock);
  private final List<String> done = new ArrayList<>();

  private void addThread(String name, int piecesOfAMillisecond) {
    var thread = budget.new WorkQueue(ofMillis(1).toNanos());
    for (int i = 0; i < piecesOfAMillisecond; i++) {
      thread.add(() -> done.add(name + " " + clock.now() / 1_000_000));
    }
  }

  @Test
  void withoutALimitWorkIsCountedAndTakesNoTime() {
    addThread("a", 3);
    clock.run(ofSeconds(1));

    assertThat(done).containsExactly("a 0", "a 0", "a 0");
    assertThat(budget.used()).isEqualTo(ofMillis(3));
  }

  @Test
  void threadsUseWhatOnePeriodHasSavedAndThenTakeTurns() {
    budget.limit(10);
    clock.run(ofSeconds(1));
    addThread("a", 3);
    addThread("b", 2);
    clock.run(ofSeconds(1));

    assertThat(done).containsExactly("a 1000", "b 1000", "a 1100", "b 1200", "a 1300");
  }
}
