package io.memberlist.spring.internal.node.tags;

import io.memberlist.cluster.internal.handoff.HandOff;
import io.memberlist.cluster.internal.handoff.NoThreadException;
import io.memberlist.spring.internal.spi.GroupStatus;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/**
 * Follows the actuator's readiness group, which publishes no events, by asking it at intervals. One
 * check runs at a time and the interval is the pause between two, so slow checks never pile up.
 */
final class ReadinessGroup {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.discovery");

  private static final String PREFIX = "management.endpoint.health.group.readiness";

  /**
   * Checks slow down once more than this many in a row have failed, because Spring Boot may log a
   * stack trace for each.
   */
  private static final int PROMPT_CHECKS = 10;

  private static final int SLOWDOWN = 5;

  /**
   * The longest delay of the warning if the group is down when the checks begin, because the node
   * of a healthy instance may still be joining.
   */
  private static final Duration QUIET_STARTUP = Duration.ofSeconds(5);

  private final Supplier<@Nullable GroupStatus> status;
  private final Supplier<Duration> interval;
  private final Runnable onChange;
  private final ThreadFactory threads;
  private final LongSupplier nanoTime;
  private boolean started;
  private boolean warned;
  private volatile boolean up;
  private volatile boolean stopped;

  /**
   * How many checks in a row found the group not ready, up to {@code PROMPT_CHECKS + 1}. Only the
   * checking thread uses it.
   */
  private int failures;

  /** The deadline for logging an outage at startup. Only the checking thread uses it. */
  private long quietUntilNanos;

  /** Whether the current outage has been logged. Only the checking thread uses it. */
  private boolean outageLogged;

  /**
   * Creates the checker. {@code status} returns null if there is no such group or no health
   * endpoint.
   */
  ReadinessGroup(
      Supplier<@Nullable GroupStatus> status,
      Supplier<Duration> interval,
      Runnable onChange,
      ThreadFactory threads,
      LongSupplier nanoTime) {
    this.status = status;
    this.interval = interval;
    this.onChange = onChange;
    this.threads = threads;
    this.nanoTime = nanoTime;
    quietUntilNanos = nanoTime.getAsLong() + QUIET_STARTUP.toNanos();
  }

  /**
   * Returns whether the group may have indicators besides {@code readinessState}. These need
   * polling, because they publish no events. A group that is configured without {@code include} may
   * contain every indicator.
   */
  static boolean hasChecks(Environment environment) {
    var binder = Binder.get(environment);
    var include = binder.bind(PREFIX + ".include", Bindable.setOf(String.class));
    return include.isBound()
        ? !include.get().equals(Set.of("readinessState"))
        : binder.bind(PREFIX, Bindable.mapOf(String.class, Object.class)).isBound();
  }

  /** Returns the result of the latest check, and false before the first. */
  boolean isUp() {
    return up;
  }

  /** Begins the checks unless that has been done. Returns false if there is no thread for them. */
  synchronized boolean tryStart() {
    try {
      if (!started && !stopped) {
        HandOff.to(body -> threads.newThread(body).start(), this::run);
        started = true;
      }
      return true;
    } catch (NoThreadException e) {
      if (!warned) {
        warned = true;
        log.warn(
            "The readiness group cannot be checked yet, so this instance gets no calls by name and"
                + " owns no keys: {}",
            e.getMessage());
      }
      return false;
    }
  }

  /**
   * Stops the checks. A running check is not interrupted, because that could close a connection
   * that it borrowed.
   */
  synchronized void stop() {
    stopped = true;
    notifyAll();
  }

  private void run() {
    try {
      while (!stopped && check()) {
        pause(interval.get().multipliedBy(failures > PROMPT_CHECKS ? SLOWDOWN : 1));
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized void pause(Duration duration) throws InterruptedException {
    long end = System.nanoTime() + duration.toNanos();
    while (!stopped && end - System.nanoTime() > 0) {
      TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
    }
  }

  /** Checks the group once. Returns false if it does not exist or the checks have been stopped. */
  boolean check() {
    String found;
    boolean ready;
    try {
      var result = status.get();
      found = result == null ? null : result.code();
      ready = result == null || result.isReady();
    } catch (RuntimeException | Error e) {
      found = "failing with " + e;
      ready = false; // The platform's readiness probe would fail too, with HTTP status 500.
    }
    if (stopped) {
      return false;
    }
    report(found, ready);
    failures = ready ? 0 : Math.min(failures, PROMPT_CHECKS) + 1;
    if (ready != up) {
      up = ready;
      onChange.run();
    }
    return found != null;
  }

  private void report(@Nullable String found, boolean ready) {
    if (found == null) {
      log.info("'{}' is not followed, because there is no health endpoint to ask", PREFIX);
    } else if (ready) {
      if (outageLogged) {
        log.info("The readiness group is {} again", found);
      }
      outageLogged = false;
      quietUntilNanos = nanoTime.getAsLong();
    } else if (!outageLogged && !isNextCheckQuiet()) {
      outageLogged = true;
      log.warn(
          "The readiness group is {}, so this instance gets no calls by name"
              + " (memberlist.discovery.follow-readiness)",
          found);
    }
  }

  /**
   * Returns whether the next check comes before {@code quietUntilNanos}, so that the warning about
   * an outage can wait until then.
   */
  private boolean isNextCheckQuiet() {
    return quietUntilNanos - nanoTime.getAsLong() > interval.get().toNanos();
  }
}
