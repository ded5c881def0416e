package io.memberlist.spring.internal.discovery;

import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.NodeState;
import io.memberlist.internal.node.WrappedNodes;
import io.memberlist.spring.internal.instances.ServiceTags;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the instances that have left or failed, for longer than the node keeps their records.
 * Thread-safe.
 */
final class RecentlyGone {

  /**
   * How long a departure is remembered. With its default lease, eviction and caches, Eureka lists a
   * failed instance for this long.
   */
  static final Duration MEMORY = Duration.ofMinutes(5);

  private static final Duration LONGEST_SUSPICION = Duration.ofHours(1);

  /** An instance that has left or failed. */
  final class Departure {
    private final Node node;
    private final Set<String> addresses;
    private final @Nullable MemberlistServiceInstance instance;
    private final long sinceNanos;
    private volatile boolean lost;
    private volatile boolean replaced;

    private Departure(Node node, Duration age) {
      this.node = node;
      addresses = Addresses.of(node);
      instance = MemberlistServiceInstance.of(node, node.tags()).orElse(null);
      sinceNanos = nanos.getAsLong() - Math.max(0, age.toNanos());
    }

    Node node() {
      return node;
    }

    Set<String> addresses() {
      return addresses;
    }

    Duration age() {
      return Duration.ofNanos(nanos.getAsLong() - sinceNanos);
    }

    /**
     * Returns whether the instance merely stopped answering, as opposed to leaving or being seen to
     * crash.
     */
    boolean lost() {
      return lost;
    }

    /** Returns the instance if it failed and no member has had its name or address since. */
    @Nullable MemberlistServiceInstance failedInstance() {
      return node.state() == NodeState.DEAD && !replaced ? instance : null;
    }

    private boolean isReplacedBy(Node other, Set<String> otherAddresses) {
      return other.name().equals(node.name())
          || other.address().equals(node.address())
          || !Collections.disjoint(otherAddresses, addresses);
    }
  }

  private record Key(String name, Instant stateChange) {}

  private record Snapshot(long version, List<Departure> all) {}

  private final Memberlist memberlist;
  private final LongSupplier nanos;
  private final Map<String, Node> suspects = new HashMap<>();
  private final Map<Key, Departure> recentlyGone = new HashMap<>();
  private volatile @Nullable Snapshot snapshot;

  RecentlyGone(Memberlist memberlist, LongSupplier nanos) {
    this.memberlist = memberlist;
    this.nanos = nanos;
  }

  /**
   * Records a service instance that is suspected, has left or has failed. {@link Heartbeats} calls
   * this on each such event, because the member's state may change again before the next lookup.
   */
  synchronized void note(Node node) {
    if (node.state() == NodeState.ALIVE || !node.tags().containsKey(ServiceTags.PORT)) {
      return;
    }
    if (node.state() == NodeState.SUSPECT) {
      if (!node.equals(suspects.put(node.name(), node))) {
        suspects.values().removeIf(other -> age(other).compareTo(LONGEST_SUSPICION) > 0);
        snapshot = null;
      }
      return;
    }
    var key = new Key(node.name(), node.stateChange());
    var age = age(node);
    if (age.compareTo(MEMORY) < 0 && !recentlyGone.containsKey(key)) {
      recentlyGone.values().removeIf(other -> other.age().compareTo(MEMORY) > 0);
      recentlyGone.put(key, new Departure(node, age));
      snapshot = null;
    }
  }

  private Duration age(Node node) {
    return Duration.between(node.stateChange(), WrappedNodes.now(memberlist));
  }

  /**
   * Returns the departures, oldest first; some may be older than {@link #MEMORY}. The same list
   * object is returned until the members change.
   */
  List<Departure> all() {
    long version = memberlist.membershipVersion();
    var last = snapshot;
    return last != null && last.version == version && version != 0 ? last.all : update(version);
  }

  private synchronized List<Departure> update(long version) {
    memberlist.allNodes().forEach(this::note);
    memberlist.missing().forEach(this::note);
    var all = new ArrayList<>(recentlyGone.values()); // never reused: callers compare by identity
    all.sort(Comparator.comparing(departure -> departure.node.stateChange()));
    for (int later = 0; later < all.size(); later++) {
      var departure = all.get(later);
      departure.lost |= wasSuspectedForLong(departure.node);
      markReplaced(all.subList(0, later), departure.node, departure.addresses);
    }
    if (!all.isEmpty()) {
      memberlist.members().forEach(member -> markReplaced(all, member, Addresses.of(member)));
    }
    snapshot = new Snapshot(version, all);
    return all;
  }

  private static void markReplaced(List<Departure> earlier, Node node, Set<String> addresses) {
    for (var departure : earlier) {
      departure.replaced |= departure.isReplacedBy(node, addresses);
    }
  }

  /**
   * Returns whether the member is dead and had been suspected for at least half a probe interval
   * before that. The protocol's messages do not say whether a member crashed or fell silent, but
   * the timing does: evidence of a crash makes a member dead at once, while a suspicion lasts at
   * least one interval.
   */
  private boolean wasSuspectedForLong(Node node) {
    var suspect = suspects.get(node.name());
    return node.state() == NodeState.DEAD
        && suspect != null
        && suspect.incarnation() == node.incarnation()
        && Duration.between(suspect.stateChange(), node.stateChange())
                .compareTo(memberlist.config().probeInterval().dividedBy(2))
            >= 0;
  }
}
