package io.memberlist.join;

import io.memberlist.JoinResult;
import io.memberlist.Memberlist;
import io.memberlist.MemberlistException;
import io.memberlist.OperationInterruptedException;
import io.memberlist.internal.net.FormerMember;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The attempts of a {@link RetryingJoin}, and the pauses between them. */
final class JoinLoop implements Runnable {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.join");

  /** How often a pause checks whether another member has joined this node. */
  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  record Settings(Backoff backoff, long maxRetries, int minSeeds, @Nullable Duration timeout) {}

  /** The passing of time, which tests replace. */
  interface Clock {
    Clock SYSTEM =
        new Clock() {
          @Override
          public long nanoTime() {
            return System.nanoTime();
          }

          @Override
          public void sleep(long nanos) throws InterruptedException {
            TimeUnit.NANOSECONDS.sleep(nanos);
          }
        };

    long nanoTime();

    void sleep(long nanos) throws InterruptedException;
  }

  private final Memberlist memberlist;
  private final Supplier<? extends Collection<String>> seeds;
  private final Settings settings;
  private final JoinListener listener;
  private final Clock clock;
  private final long startNanos;
  private final CompletableFuture<@Nullable Void> outcome = new CompletableFuture<>();
  private volatile boolean cancelled;

  JoinLoop(
      Memberlist memberlist,
      Supplier<? extends Collection<String>> seeds,
      Settings settings,
      JoinListener listener,
      Clock clock) {
    this.memberlist = memberlist;
    this.seeds = seeds;
    this.settings = settings;
    this.listener = listener;
    this.clock = clock;
    startNanos = clock.nanoTime();
  }

  /** Returns a future that completes when the node has joined or is the first member. */
  Future<?> outcome() {
    return outcome;
  }

  void cancel() {
    cancelled = true;
  }

  @Override
  public void run() {
    try {
      joinUntilDone();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException | Error e) {
      log.error("Unexpected error while joining the cluster", e);
      outcome.completeExceptionally(e);
    } finally {
      outcome.completeExceptionally(new OperationInterruptedException("the join was cancelled"));
    }
  }

  private void joinUntilDone() throws InterruptedException {
    JoinFailure previous = null;
    for (int attempt = 1; !cancelled; attempt++) {
      var remaining = remaining();
      boolean cutShort =
          remaining != null && remaining.compareTo(memberlist.config().tcpTimeout()) < 0;
      var failure = attempt(List.copyOf(seeds.get()), attempt);
      if (failure == null || cancelled) {
        return;
      }
      if (previous != null && cutShort && failure.timedOut()) {
        failure = previous; // This attempt was too short to find out what is wrong.
      }
      if (failure.alone()) {
        outcome.complete(null);
      }
      var pause = pauseAfter(attempt);
      listener.onFailure(attempt, failure, pause);
      if (pause == null) {
        outcome.completeExceptionally(failure.cause());
        return;
      }
      previous = failure;
      sleepUnlessJoined(pause);
    }
  }

  /** Returns the failure, or null if the node has joined or has been stopped. */
  private @Nullable JoinFailure attempt(List<String> entries, int attempt) {
    if (hasJoined()) {
      succeed(attempt, 0);
      return null;
    }
    var tried =
        entries.stream()
            .filter(entry -> !FormerMember.hasLeft(entry))
            .map(FormerMember::unmark)
            .toList();
    JoinResult result;
    try {
      result = join(entries);
    } catch (OperationInterruptedException | IllegalStateException _) {
      return null;
    } catch (MemberlistException e) {
      if (!hasJoined()) {
        return JoinFailure.of(tried, e);
      }
      result = new JoinResult(0, 0, List.of()); // Another member has joined this node meanwhile.
    }
    if (!hasJoined()) {
      return JoinFailure.of(tried, result, settings.minSeeds);
    }
    succeed(attempt, result.others());
    return null;
  }

  private void succeed(int attempt, int answered) {
    listener.onJoined(attempt, answered);
    outcome.complete(null);
  }

  /** An answer is not enough: the node has joined only if it knows other members. */
  private boolean hasJoined() {
    return memberlist.numMembers() > Math.max(1, settings.minSeeds);
  }

  private JoinResult join(List<String> entries) {
    var remaining = remaining();
    if (remaining == null) {
      return memberlist.join(entries);
    }
    return memberlist.join(entries, remaining.toMillis() > 0 ? remaining : Duration.ofMillis(1));
  }

  /** Returns the time until the time-out, or null if none applies. */
  private @Nullable Duration remaining() {
    return settings.timeout == null || outcome.isDone()
        ? null
        : settings.timeout.minusNanos(clock.nanoTime() - startNanos);
  }

  /**
   * Returns the pause before the next attempt, or null to give up. The last pause is shortened, so
   * that one more attempt fits in just before the time-out.
   */
  private @Nullable Duration pauseAfter(int attempt) {
    if (attempt > settings.maxRetries) {
      return null;
    }
    var pause = settings.backoff.pauseAfter(attempt, ThreadLocalRandom.current());
    var remaining = remaining();
    if (remaining == null || settings.timeout == null) {
      return pause;
    }
    var lastAttempt = min(Duration.ofSeconds(1), settings.timeout.dividedBy(4));
    return remaining.compareTo(lastAttempt) <= 0 ? null : min(pause, remaining.minus(lastAttempt));
  }

  private static Duration min(Duration one, Duration other) {
    return one.compareTo(other) <= 0 ? one : other;
  }

  private void sleepUnlessJoined(Duration pause) throws InterruptedException {
    long start = clock.nanoTime();
    long left = pause.toNanos();
    while (left > 0 && !cancelled && !hasJoined()) {
      clock.sleep(Math.min(left, POLL_NANOS));
      left = start + pause.toNanos() - clock.nanoTime();
    }
  }
}
