package io.memberlist.cluster.internal.ownership;

import io.memberlist.Node;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** How keys and shards are divided among one set of instances. It depends only on their names. */
public final class Division {

  static final Division NOBODY = new Division(List.of());

  private final List<String> names;
  private final long[] hashes;
  private final ShardAssignment roster;

  /** Creates the assignment of keys and shards to the instances with these (sorted) names. */
  Division(List<String> names) {
    this.names = List.copyOf(names);
    this.hashes = names.stream().mapToLong(Hash::ofInstance).toArray();
    this.roster = new ShardAssignment(hashes);
  }

  /**
   * Returns the owner of a key among the given instances, without building a {@code Division} for a
   * one-off lookup.
   */
  public static Optional<Node> ownerAmong(Collection<Node> instances, String key) {
    long hash = Hash.ofKey(key);
    return instances.stream()
        .max(Comparator.comparingLong(each -> Hash.score(hash, Hash.ofInstance(each.name()))));
  }

  ShardAssignment roster() {
    return roster;
  }

  List<String> names() {
    return names;
  }

  /**
   * Returns the index in {@code names} of the instance that owns the key with the given hash, or -1
   * if there are no instances.
   */
  int ownerOf(long key) {
    int owner = hashes.length == 0 ? -1 : 0;
    long best = Long.MIN_VALUE;
    for (int i = 0; i < hashes.length; i++) {
      long score = Hash.score(key, hashes[i]);
      if (score > best) {
        best = score;
        owner = i;
      }
    }
    return owner;
  }

  /** Returns the index in {@code names} of the shard's owner, or -1 if there are no instances. */
  int ownerOf(ShardSet set, int shard) {
    return names.isEmpty() ? -1 : roster.ownerOf(set, shard);
  }
}
