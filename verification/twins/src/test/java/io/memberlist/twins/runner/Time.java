package io.memberlist.twins.runner;

import io.memberlist.test.VirtualCluster;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Virtual time for applications that have real threads. It stands still while their code computes,
 * and passes no faster than real time while that waits, so a slow machine changes no outcome.
 */
final class Time {

  /** The real time after which something that should have happened counts as never happening. */
  static final Duration PATIENCE = Duration.ofSeconds(Long.getLong("twins.patience", 60));

  private static final Duration STEP = Duration.ofMillis(1);

  final VirtualCluster cluster = VirtualCluster.of(Long.getLong("twins.seed", 1)).nodes(0).off();

  void pass(Duration length) {
    cluster.advance(length);
  }

  /** Lets time pass until the condition holds, or the patience ends. Returns whether it holds. */
  boolean passUntil(BooleanSupplier condition) {
    return await(condition, () -> true);
  }

  /** Runs an application's code on a thread of its own, as a request or a signal would. */
  <T> Future<T> begin(Callable<T> code) {
    var call = new Call<>(code);
    call.thread.start();
    return call;
  }

  /** Runs an application's code to its end. */
  <T> T call(Callable<T> code) throws ExecutionException {
    return finish(begin(code));
  }

  /** Waits for code that has begun. */
  <T> T finish(Future<T> code) throws ExecutionException {
    if (!await(code::isDone, () -> isBlocked(code))) {
      var hang = new AssertionError("The application hangs");
      if (code instanceof Call<?> call) {
        hang.setStackTrace(call.thread.getStackTrace());
      }
      throw hang;
    }
    if (code.state() == Future.State.FAILED) {
      throw new ExecutionException(code.exceptionNow());
    }
    return code.resultNow();
  }

  /** Returns whether code waits or has ended. Of a scheduler's thread, that is assumed. */
  static boolean isBlocked(Future<?> code) {
    return !(code instanceof Call<?> call) || call.thread.getState() != Thread.State.RUNNABLE;
  }

  /** Only waiting counts against the patience, because a start computes for long on a busy host. */
  private boolean await(BooleanSupplier condition, BooleanSupplier waits) {
    for (long steps = PATIENCE.dividedBy(STEP); !condition.getAsBoolean() && steps > 0; ) {
      LockSupport.parkNanos(STEP.toNanos());
      if (waits.getAsBoolean()) {
        pass(STEP);
        steps--;
      }
    }
    return condition.getAsBoolean();
  }

  private static final class Call<T> extends FutureTask<T> {
    final Thread thread = Thread.ofPlatform().name("user").daemon().unstarted(this);

    Call(Callable<T> code) {
      super(code);
    }
  }
}
