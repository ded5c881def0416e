package io.memberlist.internal.node;

import io.memberlist.Node;
import io.memberlist.NodeState;
import io.memberlist.TransportException;
import io.memberlist.internal.log.LogEvent.Level;
import io.memberlist.internal.net.FormerMember;
import io.memberlist.internal.table.PushPullChecks.StateComparison;
import io.memberlist.transport.Address;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;

/**
 * Looks for missing seeds every second. A seed that starts often knows no address but its own, so
 * it cannot find the cluster by itself, and would take work that other members have.
 *
 * <p>The search runs for two minutes after a member has departed, that is, left, failed or come
 * under suspicion, unless all seeds turn out to be alive members. Any departure counts, because a
 * seed's host name may already have stopped resolving to the member.
 *
 * <p>Beyond that time, and after a failed join, it runs for as long as no seed leads to this
 * cluster. Since that may be for ever, it then reuses the last seeds and does not ask their source.
 * Only a node that has just started, and has had no seed from its source, asks it every 3 s. A name
 * that does not resolve is then looked up every 3 s too, because a failed look-up costs queries for
 * every search domain. A seed that starts waits 5 s before it takes jobs, so it is found in time.
 */
final class SeedSearch {

  private static final long PERIOD_NANOS = Duration.ofSeconds(1).toNanos();

  /** A seed that returns at the very end of the two minutes still gets a round. */
  private static final long RECENT_NANOS = Duration.ofMinutes(2).toNanos() + 2 * PERIOD_NANOS;

  /** Rounds do not wait for each other, so this time-out limits how many overlap. */
  private static final long PING_TIMEOUT_NANOS = 2 * PERIOD_NANOS;

  /** For this long a node that knows nobody holds its work back, by default. */
  private static final long STARTING_NANOS = Duration.ofMinutes(1).toNanos();

  private static final int ROUNDS_PER_QUESTION = 3;

  private static final int ADDRESSES_PER_ROUND = 10;

  /** The members with the lowest names search in every round. */
  private static final int FIXED_SEARCHERS = 2;

  /** So many others search on average, since the fixed ones may have other seeds or be Go nodes. */
  private static final int RANDOM_SEARCHERS = 2;

  /** The result of a round's visit to an address that needs no push/pull. */
  private static final StateComparison UNCHANGED = new StateComparison(true, false);

  private record Departure(InetSocketAddress address, long nanos) {}

  private final LocalNode localNode;
  private final NodeRuntime runtime;
  private final Rejoiner rejoiner;

  /** The members that have departed recently, by name. */
  private final Map<String, Departure> departures = new HashMap<>();

  /**
   * The addresses at which a push/pull has nothing more to offer. They are only pinged, until a
   * missed ack shows that the node there has stopped. The value is true if the address leads to a
   * known member or to a node that refuses this one, as a load balancer's may, and false if a
   * member that has left still answers there.
   */
  private final Map<Address, Boolean> settled = new ConcurrentHashMap<>();

  /** The seeds that have had no address since name servers were last asked for all seeds. */
  private final Set<String> unresolved = ConcurrentHashMap.newKeySet();

  /** Whether a node that starts may be unable to find this cluster through the seeds. */
  private boolean hidden;

  private final long startedAt;
  private int rounds;
  private boolean scheduled;
  private boolean resolving;

  SeedSearch(LocalNode localNode, Rejoiner rejoiner) {
    this.localNode = localNode;
    this.rejoiner = rejoiner;
    runtime = localNode.runtime;
    startedAt = runtime.nanoTime();
  }

  synchronized void onDeparture(Node node) {
    var config = localNode.config();
    boolean mayHaveSeeds = !localNode.seeds.isEmpty() || config.rejoinSeeds() != null;
    if (!config.rejoin().enabled() || !mayHaveSeeds || node.name().equals(config.name())) {
      return;
    }
    departures.put(node.name(), new Departure(node.address(), runtime.nanoTime()));
    search();
  }

  /**
   * Starts the search after a join that has reached no other node, or when the source names new
   * seeds while none leads to this cluster.
   */
  synchronized void onSeedsMissing() {
    if (localNode.config().rejoin().enabled()) {
      search();
    }
  }

  /** Notes that a seed leads to this cluster, or that there is none to look for. */
  synchronized void onFindable() {
    hidden = false;
  }

  private synchronized void search() {
    hidden = true;
    if (!scheduled) {
      scheduleTick();
    }
  }

  synchronized void onAlive(Node node) {
    departures.remove(node.name());
  }

  private void scheduleTick() {
    runtime.scheduleAt(runtime.nanoTime() + PERIOD_NANOS, this::tick);
    scheduled = true;
  }

  private synchronized void tick() {
    scheduled = false;
    long now = runtime.nanoTime();
    departures.values().removeIf(departure -> now - departure.nanos > RECENT_NANOS);
    if (departures.isEmpty() && !hidden) {
      settled.clear();
      return;
    }
    scheduleTick();
    if (resolving || !isSearcher()) {
      return;
    }
    resolving = true;
    boolean mayAsk = !departures.isEmpty() || ++rounds % ROUNDS_PER_QUESTION == 0;
    boolean askSource = !departures.isEmpty() || (mayAsk && awaitsSource());
    if (mayAsk) {
      unresolved.clear();
    }
    try {
      runtime.execute(() -> round(askSource));
    } catch (RejectedExecutionException | OutOfMemoryError e) {
      resolving = false;
      runtime.logs().pushPull().log(Level.DEBUG, "No thread to search for seeds: " + e);
    }
  }

  /** Whether this node is starting and knows nobody, because its source has given no seed yet. */
  private boolean awaitsSource() {
    return localNode.config().rejoinSeeds() != null
        && runtime.nanoTime() - startedAt < STARTING_NANOS
        && localNode.runner.view().numMembers() == 1
        && rejoiner.lastSeeds().isEmpty();
  }

  private boolean isSearcher() {
    var view = localNode.runner.view();
    var local = view.node(localNode.config().name()).orElse(null);
    if (local == null || local.state() != NodeState.ALIVE) {
      return false;
    }
    long ahead =
        view.members().stream()
            .filter(member -> member.state() == NodeState.ALIVE)
            .filter(member -> member.name().compareTo(local.name()) < 0)
            .limit(FIXED_SEARCHERS)
            .count();
    return ahead < FIXED_SEARCHERS
        || runtime.random().nextInt(view.numMembers() - FIXED_SEARCHERS) < RANDOM_SEARCHERS;
  }

  private void round(boolean askSource) {
    long start = runtime.nanoTime();
    Set<String> seeds;
    Rejoiner.MissingSeeds missing;
    try {
      seeds = askSource ? rejoiner.seeds() : rejoiner.lastSeeds();
      seeds.removeIf(FormerMember::isMarked);
      missing = rejoiner.findMissing(seeds, ADDRESSES_PER_ROUND, unresolved);
    } finally {
      endResolving();
    }
    boolean alone = localNode.runner.view().numMembers() == 1;
    if (missing.allResolved() && missing.addresses().isEmpty() && !alone) {
      forgetDeparturesBefore(start);
    }
    if ((seeds.isEmpty() && !awaitsSource())
        || missing.anyMember()
        || missing.addresses().stream().anyMatch(seed -> settled.getOrDefault(seed, false))) {
      onFindable();
    } else {
      search();
    }
    var unused = rejoiner.joinAll(missing.addresses(), this::visit);
  }

  private synchronized void endResolving() {
    resolving = false;
  }

  private synchronized void forgetDeparturesBefore(long nanos) {
    departures.values().removeIf(departure -> departure.nanos - nanos < 0);
  }

  /** Pings first, so that no state piles up at a seed that is paused. */
  private CompletableFuture<StateComparison> visit(Address seed) {
    return localNode
        .nameCheck
        .pingAnyNode(seed, PING_TIMEOUT_NANOS)
        .whenComplete((ack, failure) -> {
          if (failure != null && isRefusal(Async.unwrap(failure))) {
            settled.put(seed, true);
          } else if (failure != null) {
            settled.remove(seed);
          }
        })
        .thenCompose(ack ->
            settled.containsKey(seed) && !hasDeparted(seed)
                ? CompletableFuture.completedFuture(UNCHANGED)
                : join(seed));
  }

  private CompletableFuture<StateComparison> join(Address seed) {
    boolean departed = hasDeparted(seed);
    return localNode
        .client
        .join(seed)
        .whenComplete((outcome, failure) -> {
          if (failure == null ? !outcome.membersDiffer() : isRefusal(Async.unwrap(failure))) {
            settled.put(seed, !departed);
          }
        });
  }

  /** A stream that is just closed is no refusal: a proxy does that while its seed is down. */
  private static boolean isRefusal(Throwable e) {
    return e instanceof StreamFailedException failure
        && (!(failure.apiException() instanceof TransportException)
            || failure.wasAnsweredUnreadably());
  }

  /** A member that has left still answers, and it may restart between two pings. */
  private synchronized boolean hasDeparted(Address address) {
    return departures.values().stream()
        .anyMatch(departure -> departure.address.equals(address.socketAddress()));
  }
}
