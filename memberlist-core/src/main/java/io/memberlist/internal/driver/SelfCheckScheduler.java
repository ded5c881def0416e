package io.memberlist.internal.driver;

import io.memberlist.internal.guard.Guard;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/**
 * Decides when a node checks its own threads, socket and address. A check follows anything that
 * could go wrong, and repeats while something is unsettled. Routine probing causes none, so an idle
 * node wakes no thread for it.
 */
final class SelfCheckScheduler {

  private static final Duration DELAY = Duration.ofSeconds(5);

  /**
   * More packets than this within {@link #DELAY} cause a check. Probing brings about 10, and a
   * socket's buffer holds far more.
   */
  private static final int ROUTINE_PACKETS = 25;

  private final BiConsumer<Duration, Runnable> timer;
  private final BooleanSupplier check;
  private final AtomicBoolean scheduled = new AtomicBoolean();

  // Not synchronised: if two threads lose a count, the check comes one packet later.
  private long windowStart;
  private int packets;

  /**
   * Creates an instance with no check scheduled.
   *
   * @param timer runs an action after a delay
   * @param check returns whether it has to be repeated
   */
  SelfCheckScheduler(BiConsumer<Duration, Runnable> timer, BooleanSupplier check) {
    this.timer = timer;
    this.check = check;
  }

  /** Schedules a check within five seconds. */
  void checkSoon() {
    checkAfter(DELAY);
  }

  /** Schedules an immediate check, unless one is already scheduled. */
  void checkNow() {
    checkAfter(Duration.ZERO);
  }

  /** Counts a packet, because the operating system may drop some when many arrive. */
  void onPacket(long now) {
    if (packets == 0 || now - windowStart > DELAY.toNanos()) {
      windowStart = now;
      packets = 0;
    }
    if (++packets > ROUTINE_PACKETS) {
      checkSoon();
    }
  }

  private void checkAfter(Duration delay) {
    if (!scheduled.get() && scheduled.compareAndSet(false, true)) {
      try {
        timer.accept(delay, this::run);
      } catch (OutOfMemoryError _) {
        scheduled.set(false); // the next call tries again
      }
    }
  }

  private void run() {
    scheduled.set(false);
    Guard.run(this::checkAndRepeat, e -> checkSoon());
  }

  private void checkAndRepeat() {
    if (check.getAsBoolean()) {
      checkSoon();
    }
  }
}
