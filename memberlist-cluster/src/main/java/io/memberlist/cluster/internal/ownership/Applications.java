package io.memberlist.cluster.internal.ownership;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.memberlist.Node;
import io.memberlist.channel.Channel;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The applications whose key owners this node tracks: its own, and any that a caller has looked up.
 */
final class Applications {

  private static final long PATIENCE_NANOS = SECONDS.toNanos(5);

  private final Channel channel;
  private final Announcements peers;
  private final OwnershipLog log;
  private final String own;
  private final Runnable refresh;
  private final Map<String, ApplicationOwners> all = new ConcurrentHashMap<>();

  /**
   * The names of the applications whose key owners this node tracks. Unlike {@link #all}, this set
   * is not thread-safe, so {@link #get} adds a new name to it later, in a task on the channel.
   */
  private final Set<String> followed = new TreeSet<>();

  private final Map<String, Long> waitingSince = new HashMap<>();

  Applications(
      Channel channel,
      Announcements peers,
      OwnershipLog log,
      String own,
      ApplicationOwners ownOwners,
      Runnable refresh) {
    this.channel = channel;
    this.peers = peers;
    this.log = log;
    this.own = own;
    this.refresh = refresh;
    all.put(own, ownOwners);
  }

  /**
   * Returns the view of which instances own the named application's keys, and starts tracking that
   * application on first use. Thread-safe.
   */
  ApplicationOwners get(String name) {
    var found = all.get(name);
    if (found != null) {
      return found;
    }
    var created = new ApplicationOwners(channel, set -> Set.of(), () -> {}, () -> {});
    found = all.putIfAbsent(name, created);
    channel.execute(() -> {
      followed.add(name);
      peers.askAll();
      refresh.run();
    });
    return found == null ? created : found;
  }

  void started() {
    followed.addAll(all.keySet());
    waitingSince.clear();
  }

  Collection<String> names() {
    return followed;
  }

  List<ShardSet> shardSets(String name) {
    return followed.contains(name) ? get(name).shardSets() : List.of();
  }

  /**
   * Rebuilds each tracked application's list of the instances that are ready to own keys, from the
   * state that each peer last sent.
   *
   * @param local the local member if it announces itself as ready, otherwise null
   */
  void update(@Nullable Node local) {
    for (var name : List.copyOf(followed)) {
      var instances = peers.thatSaid(said -> said.ready() && said.application().equals(name));
      if (local != null && name.equals(own)) {
        instances.add(local);
        instances.sort(Comparator.comparing(Node::name));
      }
      var owners = get(name);
      owners.update(instances);
      if (!owners.isKnown() && hasHeardFromAll(name)) {
        owners.markKnown();
      }
    }
  }

  /**
   * Returns whether all members that may run the local application have told this node whether they
   * are ready to own keys, or the wait for them has timed out.
   */
  boolean hasHeardFromAll() {
    return hasHeardFromAll(own);
  }

  private boolean hasHeardFromAll(String name) {
    var awaited = peers.awaited(name);
    if (!awaited.isEmpty()) {
      long now = channel.nanoTime();
      if (now - waitingSince.computeIfAbsent(name, key -> now) < PATIENCE_NANOS) {
        return false;
      }
      log.unanswered(name, awaited);
      peers.stopAwaiting(awaited);
    }
    waitingSince.remove(name);
    return true;
  }

  boolean isWaiting() {
    return !waitingSince.isEmpty();
  }
}
