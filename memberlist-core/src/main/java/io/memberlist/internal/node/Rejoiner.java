package io.memberlist.internal.node;

import io.memberlist.JoinResult;
import io.memberlist.internal.core.MemberEvent;
import io.memberlist.internal.log.LogEvent.Level;
import io.memberlist.internal.log.LogText;
import io.memberlist.internal.net.CurrentSeeds;
import io.memberlist.internal.net.FormerMember;
import io.memberlist.internal.table.PushPullChecks;
import io.memberlist.internal.table.PushPullChecks.StateComparison;
import io.memberlist.internal.wire.PushNodeState;
import io.memberlist.transport.Address;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Carries out rejoin rounds: it resolves the seeds, and joins those that are not members. A seed is
 * trusted to lead to the right cluster. A former member has to answer to its name first.
 */
final class Rejoiner {

  /** The addresses that a regular round contacts, besides a lost member's. */
  private static final int ADDRESSES_PER_ROUND = 3;

  private static final Duration RESOLVE_TIMEOUT = Duration.ofSeconds(5);

  /** This is only a backstop, because dialling, sending and reading have their own time-outs. */
  private static final Duration ROUND_TIMEOUT = Duration.ofMinutes(5);

  /**
   * What a look at the seeds has found.
   *
   * @param addresses those that are neither this node's nor an alive member's, in random order
   * @param formerMembers those of the addresses that no configured seed stands for
   * @param allResolved whether there were seeds, and each had an address
   * @param anyMember whether a seed, and not just a former member, is this node or an alive member
   */
  record MissingSeeds(
      List<Address> addresses,
      Set<Address> formerMembers,
      boolean allResolved,
      boolean anyMember) {}

  private final LocalNode localNode;
  private final NodeRuntime runtime;
  final SeedSearch seedSearch;
  private volatile List<String> lastSupplied = List.of();

  Rejoiner(LocalNode localNode) {
    this.localNode = localNode;
    runtime = localNode.runtime;
    seedSearch = new SeedSearch(localNode, this);
  }

  /** Follows the membership. Called on the protocol thread, so it must not block. */
  void onEvent(MemberEvent event) {
    if (!(event instanceof MemberEvent.Change change)) {
      return;
    }
    var node = change.node();
    switch (change.kind()) {
      case JOIN, RECOVER -> {
        localNode.nameCheck.reset(new Address(node.address(), node.name()));
        seedSearch.onAlive(node);
      }
      case SUSPECT, LEAVE -> seedSearch.onDeparture(node);
      default -> {}
    }
  }

  /** Runs a regular round, with a lost member if one is given. Blocks while seeds are resolved. */
  CompletableFuture<?> rejoin(@Nullable Address lost) {
    var before = lastSeeds();
    var seeds = seeds();
    var missing = findMissing(seeds, ADDRESSES_PER_ROUND);
    if (missing.anyMember) {
      seedSearch.onFindable();
    } else if (!before.containsAll(seeds)) {
      seedSearch.onSeedsMissing();
    }
    var addresses = new LinkedHashSet<>(missing.addresses);
    var unverified = new HashSet<>(missing.formerMembers);
    if (lost != null && isMissing(lost) && addresses.add(lost)) {
      unverified.add(lost);
    }
    return joinAll(
        addresses, to -> unverified.contains(to) ? joinByName(to) : localNode.client.join(to));
  }

  private CompletableFuture<StateComparison> joinByName(Address to) {
    return localNode.nameCheck.verify(to).thenCompose(ack -> localNode.client.join(to));
  }

  /** Joins, in the background, those of the marked members that have started again. */
  void tryMembersThatLeft(List<String> marked) {
    if (!marked.isEmpty()) {
      var entries = marked.stream().map(FormerMember::unmarkLeft).map(FormerMember::mark).toList();
      Callable<CompletableFuture<Void>> round =
          () ->
              joinAll(findMissing(entries, entries.size()).addresses, this::joinByName)
                  .thenRun(() -> {});
      var unused = Async.call(() -> Async.runOnWorker(runtime, round));
    }
  }

  /** Joins a peer if it takes this node for a member. Any other learns nothing of this node. */
  CompletableFuture<?> rejoinIfListedBy(Address peer) {
    return localNode
        .client
        .fetch(peer)
        .thenCompose(state ->
            joinAll(
                state.nodes().stream().anyMatch(this::isThisMember) ? List.of(peer) : List.of(),
                localNode.client::join));
  }

  private boolean isThisMember(PushNodeState record) {
    var state = PushPullChecks.state(record);
    return record.name().equals(localNode.config().name())
        && state != null
        && !state.deadOrLeft()
        && localNode.isLocalAddress(Addresses.target(record.address(), ""));
  }

  /**
   * Joins the addresses in parallel. An address may lead to a known member, as a load balancer's
   * does, so the application hears of the round only if either side has learned of new members.
   */
  CompletableFuture<?> joinAll(
      Collection<Address> addresses, Function<Address, CompletableFuture<StateComparison>> join) {
    if (addresses.isEmpty()) {
      return CompletableFuture.completedFuture(null);
    }
    var membersDiffered = new AtomicBoolean();
    JoinRun.Contact contact =
        to ->
            join.apply(to)
                .thenApply(outcome -> {
                  membersDiffered.compareAndSet(false, outcome.membersDiffer());
                  return outcome.knowsOthers();
                });
    var run = new JoinRun(localNode.seeds::resolve, contact, runtime);
    addresses.forEach(run::addAddress);
    return localNode
        .joiner
        .run(run, ROUND_TIMEOUT.toNanos(), ROUND_TIMEOUT, new CompletableFuture<>())
        .thenAccept(result -> report(result, addresses.size(), membersDiffered.get()));
  }

  private void report(JoinResult result, int addresses, boolean membersDiffered) {
    for (var failure : result.failures()) {
      log(Level.DEBUG, "Rejoin did not reach " + failure.seed() + ": " + failure.reason());
    }
    if (membersDiffered) {
      log(Level.INFO, "Rejoin reached " + result.reached() + " of " + addresses + " addresses");
      runtime.onRejoin(result);
      localNode.callbacks.addRejoin(result);
    }
  }

  /**
   * Returns the seeds of all joins so far, unless their source has withdrawn them, and those that
   * the application supplies now. May block.
   */
  Set<String> seeds() {
    var supplier = localNode.config().rejoinSeeds();
    if (supplier != null) {
      try {
        lastSupplied = new ArrayList<>(supplier.get());
      } catch (Throwable e) {
        log(Level.WARN, "The source of rejoin seeds failed: " + e);
      }
    }
    return lastSeeds();
  }

  /** Like {@link #seeds}, but with the application's last answer instead of a new one. */
  Set<String> lastSeeds() {
    var all = new LinkedHashSet<>(localNode.seeds.all());
    if (localNode.config().rejoinSeeds() instanceof CurrentSeeds current) {
      all.removeIf(current.withdrawn()); // The address may belong to another cluster by now.
    }
    all.addAll(lastSupplied);
    return all;
  }

  private MissingSeeds findMissing(Collection<String> seeds, int maxAddresses) {
    return findMissing(seeds, maxAddresses, new HashSet<>());
  }

  /**
   * Resolves seeds in random order until enough addresses are found, for a limited time. The work
   * of a round must not grow with the number of seeds or with the slowness of name servers.
   *
   * @param unresolved the seeds to skip, to which those without an address are added
   */
  MissingSeeds findMissing(Collection<String> seeds, int maxAddresses, Set<String> unresolved) {
    long deadline = runtime.nanoTime() + RESOLVE_TIMEOUT.toNanos();
    var found = new LinkedHashSet<Address>();
    var configured = new HashSet<Address>();
    int resolved = 0;
    boolean anyMember = false;
    for (var seed : shuffled(seeds)) {
      if (found.size() >= maxAddresses || runtime.nanoTime() - deadline > 0) {
        break;
      }
      var addresses = unresolved.contains(seed) ? List.<Address>of() : resolve(seed);
      if (addresses.isEmpty()) {
        unresolved.add(seed);
        continue;
      }
      resolved++;
      var missing = shuffled(addresses.stream().filter(this::isMissing).toList());
      found.addAll(missing);
      if (!FormerMember.isMarked(seed)) {
        configured.addAll(missing);
        anyMember |= missing.size() < addresses.size();
      }
    }
    var addresses = found.stream().limit(maxAddresses).toList();
    found.removeAll(configured);
    return new MissingSeeds(addresses, found, resolved > 0 && resolved == seeds.size(), anyMember);
  }

  private boolean isMissing(Address address) {
    return !localNode.isLocalAddress(address)
        && !localNode.runner.view().hasAliveMemberAt(Addresses.of(address.socketAddress()));
  }

  private List<Address> resolve(String seed) {
    try {
      return localNode.seeds.resolve(seed);
    } catch (UnknownHostException | IllegalArgumentException e) {
      log(
          Level.DEBUG,
          "Seed " + FormerMember.unmark(seed) + " cannot be resolved: " + LogText.of(e));
      return List.of();
    }
  }

  private <T> List<T> shuffled(Collection<T> items) {
    var shuffled = new ArrayList<>(items);
    Collections.shuffle(shuffled, runtime.random());
    return shuffled;
  }

  private void log(Level level, String text) {
    runtime.logs().pushPull().log(level, text);
  }
}
