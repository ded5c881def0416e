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

  /** Creates the division among the given names, which must be sorted. */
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

  /** Returns the index of the key's owner among the names, or -1 if there are none. */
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

  /** Returns the index of the shard's owner among the names, or -1 if there are none. */
  int ownerOf(ShardSet set, int shard) {
    return names.isEmpty() ? -1 : roster.ownerOf(set, shard);
  }
}
