package io.memberlist.cluster.internal.ownership;

import java.util.Objects;

/** A named set of shards, numbered from 0 to {@code count - 1}. */
record ShardSet(String name, int count) {

  /**
   * The maximum number of shard sets. Their number and the length of their names are limited
   * because every state message that an instance sends to its peers lists them all.
   */
  static final int MOST_SETS = 100;

  private static final int LONGEST_NAME = 128;
  private static final int MOST_SHARDS = 65_536;

  ShardSet {
    Objects.requireNonNull(name, "The name of the shards is null");
    if (name.isEmpty() || name.length() > LONGEST_NAME) {
      throw new IllegalArgumentException(
          "The name of the shards has %s characters, but must have 1 to %s"
              .formatted(name.length(), LONGEST_NAME));
    }
    if (count < 1 || count > MOST_SHARDS) {
      throw new IllegalArgumentException(
          "The count of the shards \"%s\" is %s, but must be at least 1 and at most %s"
              .formatted(name, count, MOST_SHARDS));
    }
  }
}
