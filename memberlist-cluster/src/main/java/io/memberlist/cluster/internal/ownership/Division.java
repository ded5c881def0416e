package io.memberlist.cluster.internal.ownership;

import io.memberlist.Node;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntPredicate;

/** How keys and shards are divided among one set of instances. It depends only on their names. */
public final class Division {

  static final Division NOBODY = new Division(List.of());

  private record Bid(int shard, int instance, long score) {}

  private final List<String> names;
  private final long[] hashes;
  private final Map<ShardSet, int[]> shardOwners = new ConcurrentHashMap<>();

  /** Creates the division among the given names, which must be sorted. */
  Division(List<String> names) {
    this.names = List.copyOf(names);
    this.hashes = names.stream().mapToLong(Hash::ofInstance).toArray();
  }

  /** Returns the owner of a key among instances that are not worth a division of their own. */
  public static Optional<Node> ownerAmong(Collection<Node> instances, String key) {
    long hash = Hash.ofKey(key);
    return instances.stream()
        .max(Comparator.comparingLong(each -> Hash.score(hash, Hash.ofInstance(each.name()))));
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
    return names.isEmpty() ? -1 : shardOwners.computeIfAbsent(set, this::divide)[shard];
  }

  /**
   * Serves all pairs of a shard and an instance in the order of their scores, and skips instances
   * that have their share. Plain rendezvous hashing would leave some idle when shards are few.
   */
  private int[] divide(ShardSet set) {
    int share = set.count() / hashes.length;
    var loads = new int[hashes.length];
    var owners = new int[set.count()];
    long nameHash = Hash.ofKey(set.name());
    var bids =
        new PriorityQueue<>(
            Comparator.comparingLong(Bid::score).reversed().thenComparingInt(Bid::shard));
    for (int shard = 0; shard < owners.length; shard++) {
      bids.add(bestBid(nameHash, shard, instance -> true));
    }
    int spare = set.count() % hashes.length;
    for (var bid = bids.poll(); bid != null; bid = bids.poll()) {
      int limit = spare > 0 ? share + 1 : share;
      if (loads[bid.instance] >= limit) {
        bids.add(bestBid(nameHash, bid.shard, instance -> loads[instance] < limit));
      } else {
        owners[bid.shard] = bid.instance;
        if (++loads[bid.instance] > share) {
          spare--;
        }
      }
    }
    return owners;
  }

  private Bid bestBid(long nameHash, int shard, IntPredicate hasRoom) {
    long key = Hash.ofShard(nameHash, shard);
    int winner = -1;
    long best = Long.MIN_VALUE;
    for (int i = 0; i < hashes.length; i++) {
      long score = Hash.score(key, hashes[i]);
      if ((winner < 0 || score > best) && hasRoom.test(i)) {
        best = score;
        winner = i;
      }
    }
    return new Bid(shard, winner, best);
  }
}
