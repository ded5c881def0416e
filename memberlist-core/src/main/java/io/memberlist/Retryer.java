package io.memberlist;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Retries a failing operation, such as a join, with pauses in between. Immutable.
 *
 * <pre>{@code
 * var retryer = Retryer.timer(Duration.ofMinutes(5), Duration.ofSeconds(1)).withGrowth(2, Duration.ofSeconds(30));
 * var result = retryer.call(() -> memberlist.join(seeds));
 * }</pre>
 *
 * <p>To retry a join, prefer {@link io.memberlist.join.RetryingJoin}, as the Spring Boot starter
 * does.
 */
public final class Retryer {

  /** Strategy for waiting between attempts. */
  @FunctionalInterface
  public interface Sleep {
    /** Blocks for the given duration. */
    void sleep(Duration duration) throws InterruptedException;
  }

  private record Plan(
      long tries,
      Duration budget,
      Duration pause,
      double growth,
      Duration longest,
      double jitter) {}

  /** A hundred years outlast any program, and still fit into a long as nanoseconds. */
  private static final Duration UNLIMITED = Duration.ofDays(36_500);

  private final Plan plan;
  private final LongSupplier nanoTime;
  private final Sleep sleep;
  private final DoubleSupplier random;

  private Retryer(Plan plan, LongSupplier nanoTime, Sleep sleep, DoubleSupplier random) {
    this.plan = plan;
    this.nanoTime = nanoTime;
    this.sleep = sleep;
    this.random = random;
  }

  private static Retryer of(long tries, Duration budget, Duration pause) {
    return new Retryer(
        new Plan(tries, budget, notNegative("pause", pause), 1, UNLIMITED, 0),
        System::nanoTime,
        duration -> Thread.sleep(duration.toMillis(), duration.toNanosPart() % 1_000_000),
        () -> ThreadLocalRandom.current().nextDouble());
  }

  private Retryer with(Plan changed) {
    return new Retryer(changed, nanoTime, sleep, random);
  }

  /**
   * Creates a retryer that gives up after the given number of attempts.
   *
   * @param tries at least 1
   * @param pause the delay between attempts
   */
  public static Retryer counter(int tries, Duration pause) {
    if (tries < 1) {
      throw new IllegalArgumentException("tries must be at least 1, not " + tries);
    }
    return of(tries, UNLIMITED, pause);
  }

  /**
   * Creates a retryer that starts no attempt later than {@code budget} after the first.
   *
   * @param budget at least 0; there is always one try
   * @param pause the delay between attempts
   */
  public static Retryer timer(Duration budget, Duration pause) {
    return of(Long.MAX_VALUE, notNegative("budget", budget), pause);
  }

  /** Creates a retryer that never gives up. */
  public static Retryer forever(Duration pause) {
    return timer(UNLIMITED, pause);
  }

  /**
   * Returns a copy that multiplies the pause by {@code factor} after each attempt.
   *
   * @param factor at least 1
   * @param longest the maximum pause
   */
  public Retryer withGrowth(double factor, Duration longest) {
    if (!(factor >= 1)) {
      throw new IllegalArgumentException("factor must be at least 1, not " + factor);
    }
    var end = notNegative("longest", longest);
    return with(new Plan(plan.tries, plan.budget, plan.pause, factor, end, plan.jitter));
  }

  /**
   * Returns a copy that varies each pause at random.
   *
   * @param part 0.1 for up to 10 % more or less; within 0..1
   */
  public Retryer withJitter(double part) {
    if (!(part >= 0 && part <= 1)) {
      throw new IllegalArgumentException("part must be within 0..1, not " + part);
    }
    return with(new Plan(plan.tries, plan.budget, plan.pause, plan.growth, plan.longest, part));
  }

  /**
   * Returns a copy that uses the given sources of time and randomness, for tests.
   *
   * @param nanoTime a monotonic clock
   * @param random within 0..1
   */
  public Retryer with(LongSupplier nanoTime, Sleep sleep, DoubleSupplier random) {
    return new Retryer(plan, nanoTime, sleep, random);
  }

  /**
   * Calls the operation until it succeeds or this retryer gives up.
   *
   * @return what the operation returned
   * @throws RuntimeException what the last try threw
   * @throws OperationInterruptedException if the operation or a pause was interrupted
   */
  public <T> T call(Supplier<T> operation) {
    Objects.requireNonNull(operation, "operation");
    long start = nanoTime.getAsLong();
    for (int tries = 1; ; tries++) {
      try {
        return operation.get();
      } catch (OperationInterruptedException e) {
        throw e;
      } catch (RuntimeException e) {
        var elapsed = Duration.ofNanos(nanoTime.getAsLong() - start);
        sleep(pauseAfter(tries, elapsed).orElseThrow(() -> e), e);
      }
    }
  }

  /** Like {@link #call}, for an operation without a result. */
  public void run(Runnable operation) {
    Objects.requireNonNull(operation, "operation");
    var ignored =
        call(() -> {
          operation.run();
          return Boolean.TRUE;
        });
  }

  /**
   * Returns the pause before the next attempt, for callers that schedule instead of blocking.
   *
   * @param tries the number of failed attempts, at least 1
   * @param elapsed the time since the first attempt began
   * @return empty to give up
   */
  public Optional<Duration> pauseAfter(int tries, Duration elapsed) {
    double nanos = (double) plan.pause.toNanos() * Math.pow(plan.growth, tries - 1.0);
    double grown = Math.min(nanos, (double) plan.longest.toNanos());
    double factor = plan.jitter == 0 ? 1 : 1 + plan.jitter * (2 * random.getAsDouble() - 1);
    var next = Duration.ofNanos((long) (grown * factor));
    boolean over = tries >= plan.tries || elapsed.plus(next).compareTo(plan.budget) > 0;
    return over ? Optional.empty() : Optional.of(next);
  }

  private void sleep(Duration duration, RuntimeException failure) {
    try {
      sleep.sleep(duration);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      var interrupted =
          new OperationInterruptedException("waiting for the next try was interrupted");
      interrupted.addSuppressed(failure);
      throw interrupted;
    }
  }

  private static Duration notNegative(String name, Duration value) {
    if (value.isNegative() || value.compareTo(UNLIMITED) > 0) {
      throw new IllegalArgumentException(
          name + " must be within 0.." + UNLIMITED.toDays() + " days, not " + value);
    }
    return value;
  }
}
