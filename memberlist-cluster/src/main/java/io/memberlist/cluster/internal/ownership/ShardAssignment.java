package io.memberlist.cluster.internal.ownership;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Comparator;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Assigns shards to a set of instances, the roster, which is held as hashes of their names.
 *
 * <p>A shard's owner depends on the whole roster, so two instances that disagree about a third
 * could both take the same shard. Each instance therefore announces its roster, and does not take a
 * shard that a peer's roster assigns to that peer.
 */
final class ShardAssignment {

  static final ShardAssignment EMPTY = new ShardAssignment(new long[0]);

  /**
   * The maximum number of instances in an assignment that is sent to or received from a peer. It
   * bounds the memory used per peer.
   */
  private static final int MOST_INSTANCES = 4096;

  private record Bid(int shard, int instance, long score) {}

  private final long[] hashes;
  private final long digest;
  private final Map<ShardSet, int[]> owners = new ConcurrentHashMap<>();

  ShardAssignment(long[] hashes) {
    this.hashes = hashes;
    long sum = 0;
    for (long hash : hashes) {
      sum += hash;
    }
    digest = sum;
  }

  static ShardAssignment read(DataInput in) throws IOException {
    int size = in.readUnsignedShort();
    if (size > MOST_INSTANCES) {
      throw new IOException("a roster of " + size + " instances");
    }
    var hashes = new long[size];
    for (int i = 0; i < size; i++) {
      hashes[i] = in.readLong();
    }
    return new ShardAssignment(hashes);
  }

  void write(DataOutput out) throws IOException {
    int size = hashes.length > MOST_INSTANCES ? 0 : hashes.length;
    out.writeShort(size);
    for (int i = 0; i < size; i++) {
      out.writeLong(hashes[i]);
    }
  }

  /**
   * Returns the index in {@code hashes} of the instance that owns the shard. There must be at least
   * one instance.
   */
  int ownerOf(ShardSet set, int shard) {
    return owners.computeIfAbsent(set, this::divide)[shard];
  }

  boolean assigns(ShardSet set, int shard, long instance) {
    return hashes.length > 0 && hashes[ownerOf(set, shard)] == instance;
  }

  /**
   * Returns the index of each shard's owner. Pairs of a shard and an instance are assigned greedily
   * by descending score, skipping instances that already have their even share. Plain rendezvous
   * hashing would leave some instances idle when there are few shards.
   */
  private int[] divide(ShardSet set) {
    int share = set.count() / hashes.length;
    var loads = new int[hashes.length];
    var result = new int[set.count()];
    long nameHash = Hash.ofKey(set.name());
    var bids =
        new PriorityQueue<>(
            Comparator.comparingLong(Bid::score).reversed().thenComparingInt(Bid::shard));
    for (int shard = 0; shard < result.length; shard++) {
      bids.add(bestBid(nameHash, shard, instance -> true));
    }
    int spare = set.count() % hashes.length;
    for (var bid = bids.poll(); bid != null; bid = bids.poll()) {
      int limit = spare > 0 ? share + 1 : share;
      if (loads[bid.instance] >= limit) {
        bids.add(bestBid(nameHash, bid.shard, instance -> loads[instance] < limit));
      } else {
        result[bid.shard] = bid.instance;
        if (++loads[bid.instance] > share) {
          spare--;
        }
      }
    }
    return result;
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

  /**
   * Compares only {@code digest}, the sum of the hashes of the instances' names. This has to be
   * fast, because every state message received from a peer causes one comparison per peer.
   */
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof ShardAssignment that && digest == that.digest;
  }

  @Override
  public int hashCode() {
    return Long.hashCode(digest);
  }
}
