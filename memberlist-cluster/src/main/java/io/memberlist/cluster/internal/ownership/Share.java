package io.memberlist.cluster.internal.ownership;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The keys and shards that the local instance owns: those that the current assignment ({@link
 * Division}) and all recently replaced ones agree in giving to it. So it loses a key at once, but
 * gains one only after a delay, in which the previous owner can give it up. A shard that another
 * instance assigns to itself is excluded; see {@link ShardAssignment}.
 */
final class Share {

  static final Share NOTHING = new Share("", List.of(Division.NOBODY), Map.of());

  private final String local;
  private final List<Division> divisions;
  private final Map<ShardAssignment, Set<String>> dissent;
  private final boolean empty;
  private final long localHash;
  private final long[] rivals;
  private final Map<ShardSet, Set<Integer>> shards = new ConcurrentHashMap<>();

  Share(String local, List<Division> divisions, Map<ShardAssignment, Set<String>> dissent) {
    this.dissent = dissent;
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

  boolean isBasedOn(List<Division> recent, Map<ShardAssignment, Set<String>> others) {
    return divisions.equals(recent) && dissent.equals(others);
  }

  boolean hasKeysOf(Share other) {
    return divisions.equals(other.divisions);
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
      if (contains(set, shard) && !isDisputed(set, shard)) {
        mine.add(shard);
      }
    }
    return Collections.unmodifiableSet(mine);
  }

  private boolean isDisputed(ShardSet set, int shard) {
    for (var group : dissent.entrySet()) {
      for (var name : group.getValue()) {
        if (group.getKey().assigns(set, shard, Hash.ofInstance(name))) {
          return true;
        }
      }
    }
    return false;
  }

  private boolean contains(ShardSet set, int shard) {
    return divisions.stream()
        .allMatch(division -> division.names().get(division.ownerOf(set, shard)).equals(local));
  }
}
