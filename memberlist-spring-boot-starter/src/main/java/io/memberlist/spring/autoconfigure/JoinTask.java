package io.memberlist.spring.autoconfigure;

import io.memberlist.JoinResult;
import io.memberlist.Memberlist;
import io.memberlist.MemberlistException;
import io.memberlist.OperationInterruptedException;
import io.memberlist.spring.event.JoinAbandonedEvent;
import io.memberlist.spring.event.JoinFailedEvent;
import io.memberlist.spring.event.JoinSucceededEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** The join at start: attempts with growing pauses until one succeeds. */
final class JoinTask implements Runnable {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.join");
  private static final int WARN_EVERY = 10;
  private static final long END_MILLIS = 1000;

  /** How often to check whether another member has joined this node. */
  private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  private final Memberlist memberlist;
  private final Seeds source;
  private final MemberlistProperties.Join settings;
  private final EventQueue events;
  private final JoinBoard board;
  private final Thread thread;
  private final long deadlineNanos;
  private final CompletableFuture<@Nullable Void> outcome = new CompletableFuture<>();
  private final CountDownLatch cancelled = new CountDownLatch(1);

  JoinTask(
      Memberlist memberlist,
      Seeds source,
      MemberlistProperties.Join settings,
      EventQueue events,
      JoinBoard board,
      ThreadFactory threads) {
    this.memberlist = memberlist;
    this.source = source;
    this.settings = settings;
    this.events = events;
    this.board = board;
    thread = threads.newThread(this);
    deadlineNanos = System.nanoTime() + settings.getTimeout().toNanos();
  }

  void start() {
    thread.start();
  }

  /** Interrupts an attempt in progress, and waits for its end, so that no event comes later. */
  void cancel() {
    cancelled.countDown();
    thread.interrupt();
    try {
      thread.join(END_MILLIS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Waits for the first success, with {@code fail-fast}.
   *
   * @throws MemberlistException the last failure, if there was no success in time
   */
  void await() {
    try {
      outcome.get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new OperationInterruptedException("interrupted while waiting for the first join");
    } catch (ExecutionException e) {
      throw e.getCause() instanceof MemberlistException failure
          ? failure
          : new MemberlistException("joining the cluster failed: " + e.getCause(), e.getCause());
    }
  }

  @Override
  public void run() {
    try {
      joinUntilDone();
    } catch (RuntimeException | Error e) {
      log.error("Unexpected error while joining the cluster", e);
      outcome.completeExceptionally(e);
    } finally {
      outcome.completeExceptionally(new OperationInterruptedException("the join was cancelled"));
    }
  }

  private void joinUntilDone() {
    JoinProblem before = null;
    for (int attempt = 1; cancelled.getCount() > 0; attempt++) {
      boolean hurried = awaited() && left().compareTo(memberlist.config().tcpTimeout()) < 0;
      var problem = attempt(source.get(), attempt);
      if (problem == null || cancelled.getCount() == 0) {
        return;
      }
      if (before != null && hurried && problem.ranOutOfTime()) {
        problem = before; // the last attempt of a start that waits is too short to tell more
      }
      if (problem.alone()) {
        outcome.complete(null); // somebody has to be the first
      }
      var pause = pause(attempt);
      tell(problem, before, attempt, pause);
      before = problem;
      if (pause == null) {
        giveUp(problem, attempt);
        return;
      }
      if (cancelledWithin(pause)) {
        return;
      }
    }
  }

  /** Null if the node has joined, or if there is nothing left to join. */
  private @Nullable JoinProblem attempt(List<String> seeds, int attempt) {
    if (hasOthers()) { // whoever it was has joined us meanwhile
      success(0, attempt);
      return null;
    }
    try {
      var result = join(seeds);
      if (hasOthers()) {
        success(result.others(), attempt);
        return null;
      }
      return JoinProblem.of(result, seeds, settings.getMinSeeds());
    } catch (OperationInterruptedException | IllegalStateException e) {
      return null;
    } catch (MemberlistException e) {
      if (hasOthers()) {
        success(0, attempt);
        return null;
      }
      return JoinProblem.of(e, seeds);
    }
  }

  /** An answer is not enough: the node has joined only if it knows other members. */
  private boolean hasOthers() {
    return memberlist.numMembers() > Math.max(1, settings.getMinSeeds());
  }

  /** Whether startup is blocked on this task. */
  private boolean awaited() {
    return settings.isFailFast() && !outcome.isDone();
  }

  private JoinResult join(List<String> seeds) {
    if (!awaited()) {
      return memberlist.join(seeds);
    }
    var left = left();
    return memberlist.join(seeds, left.toMillis() > 0 ? left : Duration.ofMillis(1));
  }

  private Duration left() {
    return Duration.ofNanos(deadlineNanos - System.nanoTime());
  }

  private void success(int contacted, int attempt) {
    board.update(status -> status.succeeded(Instant.now()));
    events.add(origin -> new JoinSucceededEvent(origin, contacted, attempt, false));
    log.debug("Joined the cluster at attempt {}: {} others answered", attempt, contacted);
    outcome.complete(null);
  }

  private void tell(
      JoinProblem problem, @Nullable JoinProblem before, int attempt, @Nullable Duration pause) {
    var reasons = problem.reasons();
    var now = Instant.now();
    board.update(status -> status.failed(now, reasons, pause == null ? null : now.plus(pause)));
    boolean same = before != null && reasons.equals(before.reasons());
    if (problem.alone()) {
      if (!same) {
        events.add(origin -> new JoinFailedEvent(origin, attempt, reasons, pause));
        log.warn(
            "This node is alone: no other member answered, at {}. Waiting for others to join; if a"
                + " cluster already exists, add one of its members to 'memberlist.join.seeds'.",
            memberlist.localNode().addressText());
      }
      return;
    }
    events.add(origin -> new JoinFailedEvent(origin, attempt, reasons, pause));
    log.atLevel(same && attempt % WARN_EVERY != 0 ? Level.DEBUG : Level.WARN)
        .log("Could not join the cluster, attempt {}: {}", attempt, problem.text());
  }

  private void giveUp(JoinProblem problem, int attempt) {
    if (!problem.alone() && !RetryPauses.more(attempt, settings.getRetry())) {
      log.error("Gave up joining the cluster after {} attempts", attempt);
      events.add(origin -> new JoinAbandonedEvent(origin, attempt));
    }
    outcome.completeExceptionally(problem.cause());
  }

  /** Returns the pause before the next attempt, or null to give up. */
  private @Nullable Duration pause(int attempt) {
    if (!RetryPauses.more(attempt, settings.getRetry())) {
      return null;
    }
    var pause = RetryPauses.after(attempt, settings.getRetry());
    return awaited() ? withinTimeout(pause) : pause;
  }

  /**
   * Shortens the pause so that a fail-fast start makes its last attempt just before the timeout.
   */
  private @Nullable Duration withinTimeout(Duration pause) {
    long lastNanos =
        Math.min(TimeUnit.SECONDS.toNanos(1), settings.getTimeout().dividedBy(4).toNanos());
    long left = deadlineNanos - System.nanoTime() - lastNanos;
    return left <= 0 ? null : Duration.ofNanos(Math.min(left, pause.toNanos()));
  }

  /** Waits for the next attempt, which is due at once if somebody joins this node. */
  private boolean cancelledWithin(Duration pause) {
    long end = System.nanoTime() + pause.toNanos();
    try {
      for (long left = pause.toNanos(); left > 0 && !hasOthers(); left = end - System.nanoTime()) {
        if (cancelled.await(Math.min(left, LOOK_NANOS), TimeUnit.NANOSECONDS)) {
          return true;
        }
      }
      return false;
    } catch (InterruptedException e) {
      return true;
    }
  }
}
