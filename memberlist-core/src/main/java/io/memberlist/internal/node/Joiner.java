package io.memberlist.internal.node;

import io.memberlist.Config;
import io.memberlist.JoinResult;
import io.memberlist.MemberlistException;
import io.memberlist.NameTakenException;
import io.memberlist.internal.log.LogEvent.Level;
import io.memberlist.internal.log.LogText;
import io.memberlist.internal.net.SeedList;
import io.memberlist.internal.table.PeerAddress;
import io.memberlist.metrics.Metric;
import io.memberlist.transport.Address;
import java.net.UnknownHostException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Joins and rejoins: every address of every seed, in parallel, under one deadline; ended by a
 * shutdown. Once somebody has let this node in, addresses that do not answer no longer hold up the
 * caller.
 */
public final class Joiner {

  /** A limit of this length means no limit, and sets no timer. */
  private static final long FOR_EVER = Duration.ofDays(365).toNanos();

  private static final long SECOND = Duration.ofSeconds(1).toNanos();

  /** Addresses that one round of rejoin contacts, besides a lost member's. */
  private static final int REJOIN_SEEDS = 3;

  private static final Duration RESOLVING = Duration.ofSeconds(5);

  /**
   * Longer than any push/pull: name resolution, dialling, sending and reading have limits of their
   * own.
   */
  private static final Duration REJOIN_LIMIT = Duration.ofMinutes(5);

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
   * Contacts all seeds.
   *
   * @param before what has to be done first
   */
  Join join(Collection<String> texts, Duration limit, Callable<CompletableFuture<Boolean>> before) {
    var join = new Join(limit);
    join.result = Async.call(before).thenCompose(ready -> join.contactAll(SeedList.of(texts)));
    return join;
  }

  /** A join under way. */
  public final class Join {
    private final Duration limit;
    private final long end;
    private CompletableFuture<JoinResult> result = new CompletableFuture<>();
    private volatile @Nullable JoinRun current;
    private volatile @Nullable RuntimeException cancelled;

    private Join(Duration limit) {
      this.limit = limit;
      end = runtime.nanoTime() + Async.saturatedNanos(limit);
    }

    /** What came of it, at the latest when the limit is over; also if nobody was reached. */
    public CompletableFuture<JoinResult> result() {
      return result;
    }

    /** Contacts nobody more, and fails. */
    public void cancel(RuntimeException why) {
      cancelled = why;
      var run = current;
      if (run != null) {
        run.cancel(why);
      }
    }

    private CompletableFuture<JoinResult> contactAll(Collection<String> wanted) {
      if (wanted.isEmpty()) {
        return CompletableFuture.completedFuture(new JoinResult(0, 0, List.of()));
      }
      seeds.add(wanted);
      localNode.wake();
      return contact(wanted)
          .thenCompose(first -> underAnotherName(wanted, first))
          .thenApply(Joiner.this::ended);
    }

    /**
     * Contacts the seeds. If none answers, those without a port are tried at the other likely port.
     */
    private CompletableFuture<JoinResult> contact(Collection<String> wanted) {
      return run(wanted, seeds::resolve)
          .thenCompose(
              first -> {
                var ambiguous = new ArrayList<>(seeds.ambiguous(wanted));
                first.failures().stream()
                    .filter(failure -> failure.address() == null)
                    .forEach(unresolved -> ambiguous.remove(unresolved.seed()));
                return first.others() > 0 || ambiguous.isEmpty() || first.nameTaken().isPresent()
                    ? CompletableFuture.completedFuture(first)
                    : run(ambiguous, seeds::resolveOtherwise)
                        .thenApply(second -> together(first, second, ambiguous));
              });
    }

    private JoinResult together(JoinResult first, JoinResult second, List<String> ambiguous) {
      var failures = new ArrayList<>(first.failures());
      if (second.others() > 0) {
        seeds.preferOther();
        failures.removeIf(failure -> ambiguous.contains(failure.seed()));
      }
      failures.addAll(second.failures());
      return new JoinResult(first.reached() + second.reached(), second.others(), failures);
    }

    private CompletableFuture<JoinResult> run(
        Collection<String> wanted, JoinRun.Resolution resolution) {
      var enough = new CompletableFuture<Duration>();
      var answers = new AtomicInteger();
      long begin = runtime.nanoTime();
      JoinRun.Contact contact =
          to ->
              Joiner.this
                  .contact(to)
                  .thenApply(
                      other -> {
                        if (other) {
                          waitForMore(answers, begin, enough);
                        }
                        return other;
                      });
      var run = new JoinRun(resolution, contact, runtime);
      wanted.forEach(run::addSeed);
      current = run;
      var why = cancelled;
      if (why != null) {
        run.cancel(why);
      }
      return Joiner.this.run(run, Math.max(1, end - runtime.nanoTime()), limit, enough);
    }

    /**
     * Waits for further seeds until twice the time of the latest answer plus a second has passed.
     * Slower ones are still contacted in the background.
     */
    private void waitForMore(
        AtomicInteger answers, long begin, CompletableFuture<Duration> enough) {
      int now = answers.incrementAndGet();
      long waited = 2 * (runtime.nanoTime() - begin) + SECOND;
      runtime.scheduleAt(
          begin + waited,
          () -> {
            if (answers.get() == now) {
              enough.complete(Duration.ofNanos(waited).truncatedTo(ChronoUnit.MILLIS));
            }
          });
    }

    private CompletableFuture<JoinResult> underAnotherName(
        Collection<String> wanted, JoinResult first) {
      var taken = first.nameTaken();
      return taken.isEmpty() || Config.keepsName(localNode.config())
          ? CompletableFuture.completedFuture(first)
          : rename(taken.get())
              .thenCompose(
                  done -> done ? contact(wanted) : CompletableFuture.completedFuture(first));
    }
  }

  /** Goes on under a name that nobody has; false if the node cannot. */
  private CompletableFuture<Boolean> rename(NameTakenException taken) {
    var unique = String.format(Locale.ROOT, "%s-%08x", taken.name(), runtime.random().nextInt());
    return localNode
        .runner
        .call((protocol, now) -> protocol.rename(taken.name(), unique, now))
        .thenApply(done -> done && goOn(taken));
  }

  private boolean goOn(NameTakenException taken) {
    var name = localNode.runner.view().local().name();
    localNode.rename(name);
    var text =
        "The name %s is taken by %s; it was only a default, so this node is now called %s"
            .formatted(taken.name(), LogText.of(taken.holder()), name);
    runtime.logs().state().logUnlimited(Level.INFO, text, Map.of("node", name));
    return true;
  }

  /** Logs the failures, because the caller of a successful join may ignore them. */
  private JoinResult ended(JoinResult result) {
    for (var failure : result.failures()) {
      var level = failure.address() == null && result.others() > 0 ? Level.WARN : Level.DEBUG;
      var address = failure.address() == null ? "" : " (" + LogText.of(failure.address()) + ")";
      var text = "Could not join " + failure.seed() + address + ": " + failure.reason();
      runtime.logs().pushPull().log(level, text);
    }
    boolean success = result.reached() > 0 && result.nameTaken().isEmpty();
    localNode.measurements.count(success ? Metric.JOINS_SUCCESS : Metric.JOINS_FAILURE);
    return result;
  }

  private CompletableFuture<Boolean> contact(Address to) {
    if (localNode.config().requireNodeNames() && to.nodeName() == null) {
      var reason =
          "not an address: a node name is required (requireNodeNames), as in name/host:port";
      throw new StreamFailedException(reason, new MemberlistException(reason), false);
    }
    return localNode
        .client
        .join(to)
        .thenApply(meeting -> meeting.knowsOthers() && !localNode.isLocalAddress(to) && joined(to));
  }

  private boolean joined(Address to) {
    var name = to.nodeName() == null ? "" : to.nodeName();
    var peer = new PeerAddress(name, Addresses.of(to.socketAddress()));
    localNode.runner.submit((protocol, now) -> protocol.onJoined(peer, now));
    return true;
  }

  /**
   * Runs it to its end or to the limit; also for rejoin.
   *
   * @param enough may tell before that how long it took
   */
  CompletableFuture<JoinResult> run(
      JoinRun run, long nanos, Duration limit, CompletableFuture<Duration> enough) {
    running.add(run);
    if (closed) {
      run.cancel(ProtocolRunner.shutdownException());
    }
    var timer =
        nanos >= FOR_EVER ? null : runtime.scheduleAt(runtime.nanoTime() + nanos, run::timeOut);
    run.start()
        .whenComplete(
            (done, failure) -> {
              running.remove(run);
              if (timer != null) {
                timer.cancel(false);
              }
              if (failure == null) {
                enough.complete(limit);
              } else {
                enough.completeExceptionally(failure);
              }
            });
    return enough.thenApply(run::result);
  }

  /**
   * Contacts up to three random addresses of seeds that are not alive members, and a lost member if
   * there is one; may wait for names. Behind such an address may well be a member, or this node
   * itself; so a round is only reported if either side learned something new.
   */
  CompletableFuture<Boolean> rejoin(@Nullable Address lost) {
    var addresses = addresses();
    if (lost != null && isNews(lost)) {
      addresses.add(lost);
    }
    if (addresses.isEmpty()) {
      return CompletableFuture.completedFuture(false);
    }
    var news = new AtomicBoolean();
    JoinRun.Contact contact =
        to ->
            localNode
                .client
                .join(to)
                .thenApply(
                    meeting -> {
                      news.compareAndSet(false, meeting.membersDiffer());
                      return meeting.knowsOthers();
                    });
    var run = new JoinRun(seeds::resolve, contact, runtime);
    addresses.forEach(run::addAddress);
    return run(run, REJOIN_LIMIT.toNanos(), REJOIN_LIMIT, new CompletableFuture<>())
        .thenApply(result -> rejoined(result, addresses.size(), news.get()));
  }

  private boolean rejoined(JoinResult result, int addresses, boolean news) {
    for (var failure : result.failures()) {
      runtime
          .logs()
          .pushPull()
          .log(Level.DEBUG, "Rejoin did not reach " + failure.seed() + ": " + failure.reason());
    }
    if (news) {
      var reached = "Rejoin reached " + result.reached() + " of " + addresses + " addresses";
      runtime.logs().pushPull().log(Level.INFO, reached);
      runtime.onRejoin(result);
      localNode.callbacks.addRejoin(result);
    }
    return news;
  }

  /** Whether an address is neither the own one nor that of a live member, in whichever form. */
  private boolean isNews(Address address) {
    return !localNode.isLocalAddress(address)
        && !localNode.runner.view().hasMemberAt(Addresses.of(address.socketAddress()));
  }

  /**
   * Goes through the seeds in random order until enough addresses are found, for a limited time:
   * the work of a round must not grow with the number of seeds, of addresses behind a name, or with
   * the slowness of name servers.
   */
  private List<Address> addresses() {
    long end = runtime.nanoTime() + RESOLVING.toNanos();
    var found = new LinkedHashSet<Address>();
    for (var seed : shuffled(rejoinSeeds())) {
      if (found.size() >= REJOIN_SEEDS || runtime.nanoTime() - end > 0) {
        break;
      }
      found.addAll(shuffled(resolve(seed).stream().filter(this::isNews).toList()));
    }
    return found.stream().limit(REJOIN_SEEDS).collect(Collectors.toCollection(ArrayList::new));
  }

  private <T> List<T> shuffled(Collection<T> items) {
    var shuffled = new ArrayList<>(items);
    for (int left = shuffled.size(); left > 1; left--) {
      Collections.swap(shuffled, left - 1, runtime.random().nextInt(left));
    }
    return shuffled;
  }

  private Collection<String> rejoinSeeds() {
    var all = new LinkedHashSet<>(seeds.all());
    var source = localNode.config().rejoinSeeds();
    if (source != null) {
      try {
        all.addAll(source.get());
      } catch (Throwable e) {
        runtime.logs().pushPull().log(Level.WARN, "The source of rejoin seeds failed: " + e);
      }
    }
    return all;
  }

  private List<Address> resolve(String seed) {
    try {
      return seeds.resolve(seed);
    } catch (UnknownHostException | IllegalArgumentException e) {
      runtime
          .logs()
          .pushPull()
          .log(Level.DEBUG, "Seed " + seed + " cannot be resolved: " + LogText.of(e));
      return List.of();
    }
  }

  /** Ends all joins in progress. */
  void close() {
    closed = true;
    running.forEach(run -> run.cancel(ProtocolRunner.shutdownException()));
  }
}
