package io.memberlist.cluster;

import io.memberlist.Node;
import java.util.Optional;
import java.util.Set;

/**
 * A fixed number of shards, numbered from 0, that are divided among the instances of an
 * application. Its answers are always current, so it can be kept in a field.
 */
public interface Shards {

  /** Returns the name given to {@link Owners#shards}. */
  String name();

  /** Returns the number of shards. */
  int count();

  /**
   * Returns the shards that this instance owns now, in ascending order, as an immutable snapshot.
   * It is empty for the shards of another application, and {@linkplain Ownership#isMine at
   * startup}.
   */
  Set<Integer> mine();

  /**
   * Returns the instance to which a shard is assigned, like {@link Owners#ownerOf}.
   *
   * @throws IllegalArgumentException if there is no such shard
   */
  Optional<Node> ownerOf(int shard);

  /**
   * Returns the shard of a key. It depends only on the key and the count, and is the same in every
   * version, so it may be stored.
   */
  int shardOf(String key);
}
