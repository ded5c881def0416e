package io.memberlist.internal.driver;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

class SelfCheckSchedulerTest {

  private final Queue<Runnable> timers = new ArrayDeque<>();

  private SelfCheckScheduler checking(BooleanSupplier check) {
    return new SelfCheckScheduler((delay, action) -> timers.add(action), check);
  }

  private static void receive(SelfCheckScheduler selfChecks, int packets, Duration apart) {
    for (int i = 0; i < packets; i++) {
      selfChecks.onPacket(i * apart.toNanos());
    }
  }

  @Test
  void thePacketsOfRoutineProbingSetNoTimer() {
    receive(checking(() -> false), 10_000, Duration.ofMillis(500));

    assertThat(timers).isEmpty();
  }

  @Test
  void aBurstOfPacketsSetsOne() {
    receive(checking(() -> false), 10_000, Duration.ofNanos(1000));

    assertThat(timers).hasSize(1);
  }

  @Test
  void aCheckRepeatsUntilAllIsSettled() {
    var unsettled = new ArrayDeque<>(List.of(true, true, false));
    checking(unsettled::remove).checkSoon();

    for (int i = 0; i < 3; i++) {
      timers.remove().run();
    }

    assertThat(unsettled).isEmpty();
    assertThat(timers).isEmpty();
  }

  @Test
  void aCheckThatFailsIsRepeated() {
    checking(
            () -> {
              throw new IllegalStateException("the transport is broken");
            })
        .checkSoon();

    timers.remove().run();

    assertThat(timers).hasSize(1);
  }
}
