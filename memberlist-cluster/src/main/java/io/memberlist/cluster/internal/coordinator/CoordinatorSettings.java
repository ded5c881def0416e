package io.memberlist.cluster.internal.coordinator;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The settings of a coordinator. {@code Coordinator.Builder} documents them. */
public record CoordinatorSettings(
    String name,
    Duration settleTime,
    int minMembers,
    Duration handOverTimeout,
    Duration maxLateness,
    Duration joinWait,
    BooleanSupplier searching,
    @Nullable BiConsumer<String, Instant> missed,
    BooleanSupplier ready,
    @Nullable InstantSource clock) {

  /**
   * The cap on configured durations. Anything longer means "never" in practice, and could overflow
   * when durations are added in nanoseconds.
   */
  private static final Duration LONGEST = Duration.ofDays(3650);

  static long nanos(Duration time) {
    return (time.compareTo(LONGEST) > 0 ? LONGEST : time).toNanos();
  }

  long settleNanos() {
    return nanos(settleTime);
  }

  long handOverNanos() {
    return nanos(handOverTimeout);
  }

  long latenessNanos() {
    return nanos(maxLateness);
  }
}
