package io.memberlist.internal.node;

import io.memberlist.Config;
import io.memberlist.JoinResult;
import io.memberlist.MemberlistException;
import io.memberlist.NameTakenException;
import io.memberlist.internal.log.LogEvent.Level;
import io.memberlist.internal.log.LogText;
import io.memberlist.internal.net.FormerMember;
import io.memberlist.internal.net.SeedList;
import io.memberlist.internal.table.PeerAddress;
import io.memberlist.internal.table.PushPullChecks.StateComparison;
import io.memberlist.metrics.Metric;
import io.memberlist.transport.Address;
import java.net.UnknownHostException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Joins a cluster through every address of every seed, in parallel and under one deadline. Once a
 * member has accepted this node, addresses that do not answer no longer hold up the caller.
 */
public final class Joiner {

  /** A time-out of this length counts as none, and sets no timer. */
  private static final long NO_TIMEOUT_NANOS = Duration.ofDays(365).toNanos();

  private static final long SECOND = Duration.ofSeconds(1).toNanos();

  /** How much later than this node a seed may start without a warning. */
  private static final Duration START_TIME = Duration.ofSeconds(30);

  private static final String UNKNOWN_HOST = "unknown host";

  private final LocalNode localNode;
  private final NodeRuntime runtime;
  private final KnownSeeds seeds;
  private final Set<JoinRun> running = ConcurrentHashMap.newKeySet();
  private volatile boolean closed;

  Joiner(LocalNode localNode) {
    this.localNode = localNode;
    runtime = localNode.runtime;
    seeds = localNode.seeds;
  }

  /**
   * Starts a join.
   *
   * @param prepare what must be complete before the first seed is contacted
   */
  Join join(
      Collection<String> texts,
      Duration timeout,
      Callable<? extends CompletableFuture<?>> prepare) {
    var join = new Join(timeout);
    join.result = Async.call(() -> prepare.call().thenCompose(ready -> join.start(texts)));
    return join;
  }

  /** Splits lists of seeds. A former member is one entry, whatever characters its name has. */
  private static List<String> entries(Collection<String> texts) {
    var entries = new ArrayList<String>();
    for (var text : texts) {
      entries.addAll(FormerMember.isMarked(text) ? List.of(text) : SeedList.of(List.of(text)));
    }
    return entries;
  }

  /** A join in progress. */
  public final class Join {
    private final Duration timeout;
    private final long deadline;
    private final Set<Address> formerMembers = ConcurrentHashMap.newKeySet();
    private CompletableFuture<JoinResult> result = new CompletableFuture<>();
    private volatile @Nullable JoinRun current;
    private volatile @Nullable RuntimeException cancelled;

    private Join(Duration timeout) {
      this.timeout = timeout;
      deadline = runtime.nanoTime() + Async.saturatedNanos(timeout);
    }

    /** Returns the result, which is there by the deadline even if no seed was reached. */
    public CompletableFuture<JoinResult> result() {
      return result;
    }

    /** Contacts no further seed, and fails the result. */
    public void cancel(RuntimeException why) {
      cancelled = why;
      var run = current;
      if (run != null) {
        run.cancel(why);
      }
    }

    private CompletableFuture<JoinResult> start(Collection<String> texts) {
      var left = texts.stream().filter(FormerMember::hasLeft).toList();
      var entries = entries(texts.stream().filter(text -> !FormerMember.hasLeft(text)).toList());
      localNode.rejoiner.tryMembersThatLeft(left);
      if (entries.isEmpty()) {
        if (left.isEmpty()) {
          localNode.rejoiner.seedSearch.onSeedsMissing();
        }
        return CompletableFuture.completedFuture(new JoinResult(0, 0, List.of()));
      }
      seeds.add(entries);
      localNode.wake();
      return contactSeeds(entries)
          .thenCompose(first -> retryIfNameTaken(entries, first))
          .whenComplete((last, failure) -> {
            if (failure == null) {
              report(last);
              if (last.others() == 0 && !last.failures().isEmpty()) {
                localNode.rejoiner.seedSearch.onSeedsMissing();
              }
            }
          });
    }

    /** If no seed answers, those without a port are tried again at the other likely port. */
    private CompletableFuture<JoinResult> contactSeeds(Collection<String> entries) {
      return run(entries, seeds::resolve)
          .thenCompose(first -> {
            var ambiguous = new ArrayList<>(seeds.ambiguous(entries));
            first.failures().stream()
                .filter(failure -> failure.address() == null)
                .forEach(unresolved -> ambiguous.remove(unresolved.seed()));
            return first.others() > 0 || ambiguous.isEmpty() || first.nameTaken().isPresent()
                ? CompletableFuture.completedFuture(first)
                : run(ambiguous, seeds::resolveAtOtherPort)
                    .thenApply(second -> combine(first, second, ambiguous));
          });
    }

    private JoinResult combine(JoinResult first, JoinResult second, List<String> ambiguous) {
      var failures = new ArrayList<>(first.failures());
      if (second.others() > 0) {
        seeds.preferOtherPort();
        failures.removeIf(failure -> ambiguous.contains(failure.seed()));
      }
      failures.addAll(second.failures());
      return new JoinResult(first.reached() + second.reached(), second.others(), failures);
    }

    private CompletableFuture<JoinResult> run(
        Collection<String> entries, JoinRun.Resolution resolution) {
      var stopWaiting = new CompletableFuture<Duration>();
      var answers = new AtomicInteger();
      long start = runtime.nanoTime();
      JoinRun.Contact contact =
          to ->
              pushPull(to)
                  .thenApply(outcome -> {
                    boolean other = outcome.knowsOthers() && !localNode.isLocalAddress(to);
                    if (other) {
                      tellProtocol(to);
                      waitForStragglers(answers, start, stopWaiting);
                    }
                    return other;
                  });
      var run = new JoinRun(entry -> resolve(entry, resolution), contact, runtime);
      entries.forEach(run::addSeed);
      current = run;
      var why = cancelled;
      if (why != null) {
        run.cancel(why);
      }
      return Joiner.this.run(run, Math.max(1, deadline - runtime.nanoTime()), timeout, stopWaiting);
    }

    private List<Address> resolve(String entry, JoinRun.Resolution resolution)
        throws UnknownHostException {
      var addresses = resolution.resolve(entry);
      if (FormerMember.isMarked(entry)) {
        formerMembers.addAll(addresses);
      }
      return addresses;
    }

    private CompletableFuture<StateComparison> pushPull(Address to) {
      if (localNode.config().requireNodeNames() && to.nodeName() == null) {
        var reason =
            "not an address: a node name is required (requireNodeNames), as in name/host:port";
        throw new StreamFailedException(reason, new MemberlistException(reason), false);
      }
      return formerMembers.contains(to)
          ? localNode.nameCheck.verify(to).thenCompose(ack -> localNode.client.join(to))
          : localNode.client.join(to);
    }

    /**
     * Waits for further seeds until twice the time of the latest answer plus a second has passed.
     * Slower ones are still contacted in the background.
     */
    private void waitForStragglers(
        AtomicInteger answers, long start, CompletableFuture<Duration> stopWaiting) {
      int answer = answers.incrementAndGet();
      long waitNanos = 2 * (runtime.nanoTime() - start) + SECOND;
      runtime.scheduleAt(
          start + waitNanos,
          () -> {
            if (answers.get() == answer) {
              stopWaiting.complete(Duration.ofNanos(waitNanos).truncatedTo(ChronoUnit.MILLIS));
            }
          });
    }

    /** A name that was only a default gets a random suffix, unless others know the node by now. */
    private CompletableFuture<JoinResult> retryIfNameTaken(
        Collection<String> entries, JoinResult first) {
      var taken = first.nameTaken().orElse(null);
      if (taken == null || Config.keepsName(localNode.config())) {
        return CompletableFuture.completedFuture(first);
      }
      var unique = String.format(Locale.ROOT, "%s-%08x", taken.name(), runtime.random().nextInt());
      return localNode
          .runner
          .call((protocol, now) -> protocol.rename(taken.name(), unique, now))
          .thenCompose(renamed -> {
            if (!renamed) {
              return CompletableFuture.completedFuture(first);
            }
            adoptNewName(taken);
            return contactSeeds(entries);
          });
    }
  }

  private void adoptNewName(NameTakenException taken) {
    var name = localNode.runner.view().local().name();
    localNode.rename(name);
    var text =
        "The name %s is taken by %s; it was only a default, so this node is now called %s"
            .formatted(taken.name(), LogText.of(taken.holder()), name);
    runtime.logs().state().logUnlimited(Level.INFO, text, Map.of("node", name));
  }

  /** Logs the failures, because the caller of a successful join may ignore them. */
  private void report(JoinResult result) {
    for (var failure : result.failures()) {
      var level = failure.address() == null && result.others() > 0 ? Level.WARN : Level.DEBUG;
      if (level == Level.WARN && failure.reason().equals(UNKNOWN_HOST)) {
        level = Level.INFO;
        warnIfItStaysUnknown(failure.seed());
      }
      var address = failure.address() == null ? "" : " (" + LogText.of(failure.address()) + ")";
      var text = "Could not join " + failure.seed() + address + ": " + failure.reason();
      runtime.logs().pushPull().log(level, text);
    }
    boolean success = result.reached() > 0 && result.nameTaken().isEmpty();
    localNode.measurements.count(success ? Metric.JOINS_SUCCESS : Metric.JOINS_FAILURE);
  }

  /** A container's name resolves only once it has started, whereas a misspelt one never does. */
  private void warnIfItStaysUnknown(String seed) {
    Callable<CompletableFuture<Void>> lookUp =
        () -> {
          try {
            seeds.resolve(seed);
          } catch (UnknownHostException _) {
            var text =
                "The seed %s is still an unknown host, %s after the join; is it spelt right?";
            runtime.logs().pushPull().log(Level.WARN, text.formatted(seed, LogText.of(START_TIME)));
          }
          return CompletableFuture.completedFuture(null);
        };
    runtime.scheduleAt(
        runtime.nanoTime() + START_TIME.toNanos(),
        () -> Async.call(() -> Async.runOnWorker(runtime, lookUp)));
  }

  private void tellProtocol(Address joined) {
    var name = joined.nodeName() == null ? "" : joined.nodeName();
    var peer = new PeerAddress(name, Addresses.of(joined.socketAddress()));
    localNode.runner.submit((protocol, now) -> protocol.onJoined(peer, now));
  }

  /**
   * Starts a run, which ends when it is complete, its time is up, or the node shuts down.
   *
   * @param timeout the time-out that failures name, of which {@code remainingNanos} are left
   * @param stopWaiting yields the result early when it is completed with the time waited so far
   */
  CompletableFuture<JoinResult> run(
      JoinRun run, long remainingNanos, Duration timeout, CompletableFuture<Duration> stopWaiting) {
    running.add(run);
    if (closed) {
      run.cancel(ProtocolRunner.shutdownException());
    }
    var timer =
        remainingNanos >= NO_TIMEOUT_NANOS
            ? null
            : runtime.scheduleAt(runtime.nanoTime() + remainingNanos, run::timeOut);
    run.start()
        .whenComplete((done, failure) -> {
          running.remove(run);
          if (timer != null) {
            timer.cancel(false);
          }
          if (failure == null) {
            stopWaiting.complete(timeout);
          } else {
            stopWaiting.completeExceptionally(failure);
          }
        });
    return stopWaiting.thenApply(run::result);
  }

  /** Ends all joins in progress. */
  void close() {
    closed = true;
    running.forEach(run -> run.cancel(ProtocolRunner.shutdownException()));
  }
}
