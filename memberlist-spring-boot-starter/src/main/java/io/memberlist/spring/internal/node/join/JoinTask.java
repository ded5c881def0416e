package io.memberlist.spring.internal.node.join;

import io.memberlist.Memberlist;
import io.memberlist.MemberlistException;
import io.memberlist.Problem;
import io.memberlist.join.Backoff;
import io.memberlist.join.JoinFailure;
import io.memberlist.join.JoinListener;
import io.memberlist.join.RetryingJoin;
import io.memberlist.spring.autoconfigure.MemberlistProperties;
import io.memberlist.spring.event.JoinAbandonedEvent;
import io.memberlist.spring.event.JoinFailedEvent;
import io.memberlist.spring.event.JoinSucceededEvent;
import io.memberlist.spring.internal.config.LocalPort;
import io.memberlist.spring.internal.config.checks.Durations;
import io.memberlist.spring.internal.node.events.EventQueue;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Runs a {@link RetryingJoin} with the {@code memberlist.join} properties, and turns its progress
 * into application events, log lines and the join status.
 */
public final class JoinTask implements JoinListener {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.join");

  /** A repeated failure is logged as a warning only once in this many attempts. */
  private static final int WARN_EVERY = 10;

  /** Seeds that start at the same time as this instance may take this long to answer. */
  static final Duration USUAL_START = Duration.ofSeconds(30);

  /** How much longer to wait for the first join attempt once another member is known. */
  private static final long OTHER_SEEDS_NANOS = Duration.ofMillis(300).toNanos();

  private static final long POLL_MILLIS = 10;

  private static final String CONSEQUENCE =
      "Until it has joined, this instance sees no other members. If it has @RunOnCoordinator jobs,"
          + " %s. If it uses Ownership, it will take all keys, unless a seed turns it away or"
          + " 'memberlist.ownership.min-members' is above 1";

  private static final String RUNS_ALL_JOBS =
      "it will run them all itself, unless 'memberlist.coordinator.min-members' is above 1";

  private static final String RUNS_NO_JOBS =
      "it does none of them for as long as a seed answers in another key";

  private final CountDownLatch attempted = new CountDownLatch(1);
  private final Memberlist memberlist;
  private final EventQueue events;
  private final JoinBoard board;
  private final InstantSource clock;
  private final BooleanSupplier seedsWereComplete;
  private final int minSeeds;
  private final long maxRetries;
  private final RetryingJoin.Builder builder;
  private @Nullable RetryingJoin join;
  private volatile boolean cancelled;
  private volatile @Nullable JoinProblem lastProblem;
  private volatile @Nullable Instant failingSince;
  private volatile boolean searching = true;
  private final Instant startedAt;
  private boolean warned;

  public JoinTask(
      Memberlist memberlist,
      Seeds seeds,
      MemberlistProperties.Join properties,
      Backoff backoff,
      EventQueue events,
      JoinBoard board,
      ThreadFactory threads) {
    this(
        memberlist,
        seeds::forJoin,
        seeds::wereComplete,
        properties,
        backoff,
        events,
        board,
        threads,
        InstantSource.system());
  }

  JoinTask(
      Memberlist memberlist,
      Supplier<List<String>> seeds,
      BooleanSupplier seedsWereComplete,
      MemberlistProperties.Join properties,
      Backoff backoff,
      EventQueue events,
      JoinBoard board,
      ThreadFactory threads,
      InstantSource clock) {
    this.clock = clock;
    this.seedsWereComplete = seedsWereComplete;
    startedAt = clock.instant();
    this.memberlist = memberlist;
    this.events = events;
    this.board = board;
    minSeeds = properties.getMinSeeds();
    maxRetries = Objects.requireNonNullElse(properties.getRetry().getMaxRetries(), Long.MAX_VALUE);
    builder =
        RetryingJoin.builder(memberlist, seeds)
            .backoff(backoff)
            .maxRetries(maxRetries)
            .minSeeds(minSeeds)
            .threads(threads);
    if (properties.isFailFast()) {
      builder.timeout(properties.getTimeout());
    }
  }

  public synchronized void start() {
    board.reportFrom(this::problems);
    board.searchingWhile(this::isSearching);
    join = builder.listener(this).start();
    if (cancelled) {
      join.close();
    }
  }

  /**
   * Cancels the join and waits up to a second for a running attempt to end, so that normally no
   * join event follows.
   */
  public synchronized void cancel() {
    cancelled = true;
    attemptEnded();
    if (join != null) {
      join.close();
    }
  }

  /**
   * Waits until the node has joined.
   *
   * @throws MemberlistException the last failure, if the time-out or the retries have run out
   */
  public void await() {
    try {
      started().await();
    } catch (MemberlistException e) {
      var problem = lastProblem;
      throw problem != null && e.equals(problem.failure().cause()) ? problem.exception() : e;
    }
  }

  /** Waits for the first join attempt at startup, and logs if no seed has answered in time. */
  public void awaitFirstAttempt(Duration limit) {
    if (!attemptEndsWithin(limit)
        && limit.isPositive()
        && !Thread.currentThread().isInterrupted()
        && memberlist.numMembers() <= 1) {
      log.info(
          "No seed has answered within {} (memberlist.discovery.join-wait), so the start goes on."
              + " Other services cannot be called until this node has joined.",
          Durations.format(limit));
    }
  }

  /**
   * Waits up to the limit for the first join attempt to end, and returns whether it has. The wait
   * is cut short once another member is known, because a seed that is down prolongs the attempt.
   */
  boolean attemptEndsWithin(Duration limit) {
    long start = System.nanoTime();
    long allowed = TimeUnit.NANOSECONDS.convert(limit);
    try {
      for (long waited = 0; waited < allowed; waited = System.nanoTime() - start) {
        if (memberlist.numMembers() > 1) {
          allowed = Math.min(allowed, waited + OTHER_SEEDS_NANOS);
        }
        if (attempted.await(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
          return true;
        }
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    return false;
  }

  /**
   * Sends the cluster events that were held back until the first join attempt ended. Waiting
   * threads are released only afterwards, so that a stopping node does not leave before sending the
   * events.
   */
  private void attemptEnded() {
    board.attemptEnded();
    attempted.countDown();
  }

  private synchronized RetryingJoin started() {
    return Objects.requireNonNull(join, "the join has not been started");
  }

  /**
   * Reports a failed join as a problem, but only while the node is alone: other members may have
   * connected to it since.
   */
  private List<Problem> problems() {
    var since = failingSince;
    if (since == null || !isCutOff()) {
      return List.of();
    }
    var text = "This instance could not join any of its seeds; its log has the reasons. ";
    return List.of(new Problem(Problem.Code.NOT_JOINED, text + consequence() + ".", since));
  }

  /**
   * Returns whether the node is still looking for its cluster, which holds jobs back. It stays
   * false once another member has been seen, even if that member is lost.
   */
  private boolean isSearching() {
    if (memberlist.numMembers() > 1) {
      searching = false;
    }
    return searching;
  }

  private String consequence() {
    return CONSEQUENCE.formatted(board.keyHoldsJobsBack() ? RUNS_NO_JOBS : RUNS_ALL_JOBS);
  }

  private boolean isCutOff() {
    return memberlist.status() == Memberlist.Status.RUNNING && memberlist.numMembers() <= 1;
  }

  @Override
  public void onJoined(int attempt, int answered) {
    failingSince = null;
    searching = false;
    board.update(status -> status.succeeded(Instant.now()));
    attemptEnded();
    events.add(origin -> new JoinSucceededEvent(origin, answered, attempt, false));
    log.debug("Joined the cluster at attempt {}: {} others answered", attempt, answered);
  }

  @Override
  public void onFailure(int attempt, JoinFailure failure, @Nullable Duration pause) {
    var previous = lastProblem;
    var problem = new JoinProblem(failure, minSeeds);
    lastProblem = problem;
    var reasons = problem.reasons();
    var now = clock.instant();
    if (seedsWereComplete.getAsBoolean()
        && problem.namesNobodyElse(memberlist.config().bindPort())) {
      searching = false;
    }
    board.update(status -> status.failed(now, reasons, pause == null ? null : now.plus(pause)));
    failingSince = failure.alone() ? null : Objects.requireNonNullElse(failingSince, now);
    board.found(problem.finding(memberlist.numMembers() > 1));
    attemptEnded();
    boolean repeated = previous != null && reasons.equals(previous.reasons());
    if (failure.alone() && repeated) {
      return;
    }
    events.add(origin -> new JoinFailedEvent(origin, attempt, reasons, pause));
    if (failure.alone()) {
      log.info(
          "This node is alone: no other member answered, at {}. {}Waiting for others to join; if a"
              + " cluster already exists, add one of its members to 'memberlist.join.seeds'.",
          memberlist.localNode().addressText(),
          LocalPort.areLoopback(failure.seeds())
              ? "All seeds are loopback addresses, so instances on other hosts cannot find this one. "
              : "");
      return;
    }
    log.atLevel(levelOf(problem, attempt, repeated, now))
        .log(
            "Could not join the cluster, attempt {}: {}{}",
            attempt,
            problem.text(),
            isCutOff() ? ". " + consequence() : "");
    if (attempt > maxRetries) {
      log.error("Gave up joining the cluster after {} attempts: {}", attempt, problem.text());
      events.add(origin -> new JoinAbandonedEvent(origin, attempt));
    }
  }

  private Level levelOf(JoinProblem problem, int attempt, boolean repeated, Instant now) {
    boolean early = now.isBefore(startedAt.plus(USUAL_START));
    if (early && problem.failure().seedsMayBeStarting()) {
      return repeated ? Level.DEBUG : Level.INFO;
    }
    boolean due = !warned || !repeated || attempt % WARN_EVERY == 0;
    warned = true;
    return due ? Level.WARN : Level.DEBUG;
  }
}
