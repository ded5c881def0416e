package io.memberlist.cluster.internal.ownership;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/**
 * What the local instance owns: whatever every recent division has assigned to it. So it loses a
 * key with the first division that says so, and gains one when all that disagreed have expired.
 */
final class Share {

  static final Share NOTHING = new Share("", List.of(Division.NOBODY));

  private final String local;
  private final List<Division> divisions;
  private final boolean empty;
  private final long localHash;
  private final long[] rivals;
  private final Map<ShardSet, Set<Integer>> shards = new ConcurrentHashMap<>();

  Share(String local, List<Division> divisions) {
    this.local = local;
    this.divisions = List.copyOf(divisions);
    this.empty = divisions.stream().anyMatch(division -> !division.names().contains(local));
    this.localHash = Hash.ofInstance(local);
    this.rivals =
        divisions.stream()
            .flatMap(division -> division.names().stream())
            .filter(name -> !name.equals(local))
            .distinct()
            .mapToLong(Hash::ofInstance)
            .toArray();
  }

  boolean isEmpty() {
    return empty;
  }

  boolean isBasedOn(List<Division> recent) {
    return divisions.equals(recent);
  }

  boolean contains(long key) {
    long own = Hash.score(key, localHash);
    for (long rival : rivals) {
      if (Hash.score(key, rival) >= own) {
        return false;
      }
    }
    return !empty;
  }

  Set<Integer> of(ShardSet set) {
    return empty ? Set.of() : shards.computeIfAbsent(set, this::select);
  }

  private Set<Integer> select(ShardSet set) {
    var mine = new TreeSet<Integer>();
    for (int shard = 0; shard < set.count(); shard++) {
      if (contains(set, shard)) {
        mine.add(shard);
      }
    }
    return Collections.unmodifiableSet(mine);
  }

  private boolean contains(ShardSet set, int shard) {
    return divisions.stream()
        .allMatch(division -> division.names().get(division.ownerOf(set, shard)).equals(local));
  }
}
