package io.memberlist.application;

import java.time.Duration;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;

/** Waits for so long that only a fault, and no busy machine, lets the time run out. */
final class Await {

  static final Duration LIMIT = Duration.ofMinutes(4);

  private Await() {}

  static void until(String what, Callable<Boolean> condition) {
    Awaitility.await(what)
        .pollInSameThread()
        .dontCatchUncaughtExceptions()
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(100))
        .atMost(LIMIT)
        .until(condition);
  }
}
