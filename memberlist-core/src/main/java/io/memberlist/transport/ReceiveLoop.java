package io.memberlist.transport;

import io.memberlist.internal.guard.AsyncLog;
import io.memberlist.internal.guard.Guard;
import java.io.IOException;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Receives packets, or accepts streams, until the transport stops. After a failure it backs off for
 * 5 ms, doubling up to 1 s.
 */
final class ReceiveLoop implements Runnable {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.transport");
  private static final long MIN_BACKOFF_NANOS = 5_000_000;
  private static final long MAX_BACKOFF_NANOS = 1_000_000_000;

  /** Waits for one packet or stream, and hands it over. */
  @FunctionalInterface
  interface Step {
    void run() throws IOException;
  }

  /** Sleeps for the given time, or until the transport stops. */
  @FunctionalInterface
  interface Pause {
    void nanos(long nanos) throws InterruptedException;
  }

  private final String description;
  private final Step step;
  private final BooleanSupplier stopped;
  private final Pause pause;
  private long backoffNanos = MIN_BACKOFF_NANOS;

  /** Creates a loop whose description, such as {@code "receive packets"}, appears in the log. */
  ReceiveLoop(String description, Step step, BooleanSupplier stopped, Pause pause) {
    this.description = description;
    this.step = step;
    this.stopped = stopped;
    this.pause = pause;
  }

  @Override
  public void run() {
    Guard.repeat(
        this::runOnce, e -> AsyncLog.write(() -> log.error("Could not {}", description, e)));
  }

  /** Runs the step once, and returns false if the transport has stopped. */
  private boolean runOnce() {
    if (stopped.getAsBoolean()) {
      return false;
    }
    try {
      step.run();
      backoffNanos = MIN_BACKOFF_NANOS;
    } catch (IOException e) {
      if (!stopped.getAsBoolean()) {
        AsyncLog.write(() -> log.error("Could not {}: {}", description, e.toString()));
        backOff();
      }
    }
    return true;
  }

  private void backOff() {
    long nanos = backoffNanos;
    backoffNanos = Math.min(2 * nanos, MAX_BACKOFF_NANOS);
    try {
      pause.nanos(nanos);
    } catch (InterruptedException _) {
      // a listener left this interrupt behind; only stopping the transport ends the loop
    }
  }
}
