package io.memberlist.cluster.internal.ownership;

import java.util.Objects;

/**
 * The arithmetic of rendezvous hashing: a key belongs to the instance with the highest score for
 * it. Instances of different versions must agree, so <b>no result here may ever change</b>.
 */
final class Hash {

  private static final long FNV_OFFSET = 0xcbf29ce484222325L;
  private static final long FNV_PRIME = 0x100000001b3L;
  private static final long GOLDEN_RATIO = 0x9e3779b97f4a7c15L;

  private Hash() {}

  static long ofKey(String key) {
    Objects.requireNonNull(key, "The key is null; only a string can have an owner");
    return mix(fnv(key));
  }

  /**
   * Hashes an instance name. The function differs from {@link #ofKey}, because otherwise a key that
   * equals an instance's name would always score 0 for that instance.
   */
  static long ofInstance(String name) {
    return mix(fnv(name) + GOLDEN_RATIO);
  }

  static long ofShard(long nameHash, int shard) {
    return mix(nameHash + shard * GOLDEN_RATIO);
  }

  /**
   * Returns the signed score of an instance for a key; the highest score wins. Both arguments are
   * well-mixed hashes, so one multiplication is enough.
   */
  static long score(long key, long instance) {
    return (key ^ instance) * GOLDEN_RATIO;
  }

  /** FNV-1a over UTF-16 code units, which need no encoding and so no allocation. */
  private static long fnv(String text) {
    long hash = FNV_OFFSET;
    for (int i = 0; i < text.length(); i++) {
      hash = (hash ^ text.charAt(i)) * FNV_PRIME;
    }
    return hash;
  }

  /** The finalizer of SplitMix64. */
  private static long mix(long value) {
    long x = (value ^ (value >>> 30)) * 0xbf58476d1ce4e5b9L;
    x = (x ^ (x >>> 27)) * 0x94d049bb133111ebL;
    return x ^ (x >>> 31);
  }
}
