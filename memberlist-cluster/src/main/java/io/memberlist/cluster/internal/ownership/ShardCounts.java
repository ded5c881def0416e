package io.memberlist.cluster.internal.ownership;

import static java.util.concurrent.TimeUnit.SECONDS;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Prevents instances that disagree on the number of shards in a named set from being ready to own
 * shards at the same time. An instance that finds such a peer already ready waits and owns nothing.
 * The peer need not do anything.
 */
final class ShardCounts {

  /**
   * A disagreement on the number of shards in a set: the peer {@code instance}, which is ready to
   * own shards, defines a set with the same name as {@code own}, but with {@code otherCount}
   * shards.
   */
  record Conflict(ShardSet own, int otherCount, String instance) {}

  /**
   * The shard sets of the other instances that are ready to own shards, each mapped to the name of
   * one instance using it.
   */
  private volatile Map<ShardSet, String> others = Map.of();

  /**
   * The shard sets in which this instance became an owner before any peer disagreed on the number
   * of shards. For these sets, {@link #mayOwn} stays true if a peer disagrees later.
   */
  private volatile Set<ShardSet> owned = Set.of();

  private @Nullable Conflict conflict;
  private long conflictSince;

  /**
   * Records the shard sets of the other instances that are ready to own shards, and looks for a set
   * that has the name of a local set but a different number of shards. Returns whether that
   * conflict has appeared, changed or ended.
   */
  boolean update(List<ShardSet> own, Map<String, List<ShardSet>> byInstance, long now) {
    var sets = new HashMap<ShardSet, String>();
    byInstance.forEach((name, theirs) -> theirs.forEach(set -> sets.putIfAbsent(set, name)));
    others = sets;
    var before = conflict;
    conflict =
        own.stream().map(this::conflictOver).filter(Objects::nonNull).findFirst().orElse(null);
    conflictSince = before == null ? now : conflictSince;
    return !Objects.equals(before, conflict);
  }

  private @Nullable Conflict conflictOver(ShardSet own) {
    for (var other : others.entrySet()) {
      if (other.getKey().name().equals(own.name()) && other.getKey().count() != own.count()) {
        return new Conflict(own, other.getKey().count(), other.getValue());
      }
    }
    return null;
  }

  @Nullable Conflict conflict() {
    return conflict;
  }

  /**
   * Returns whether this instance must own nothing for now, because a peer disagrees on the number
   * of shards in a set.
   *
   * <p>An instance that has already {@code announced} that it is ready to own shards first holds
   * out for 0 to 3 seconds, so that only one of the two gives way. A current owner holds out longer
   * than a non-owner; on a tie, the instance with the lower number of shards does.
   */
  boolean mustWait(boolean announced, long now) {
    if (conflict == null) {
      return false;
    }
    int seconds =
        (owned.contains(conflict.own) ? 2 : 0)
            + (conflict.own.count() < conflict.otherCount ? 1 : 0);
    return !announced || now - conflictSince >= SECONDS.toNanos(seconds);
  }

  void owning(List<ShardSet> own) {
    owned = own.stream().filter(this::mayOwn).collect(Collectors.toSet());
  }

  /**
   * Returns whether this instance may own shards of a set. It may not if a ready peer disagrees on
   * the number of shards in the set, unless this instance owned its shards before the disagreement
   * arose. Thread-safe.
   */
  boolean mayOwn(ShardSet set) {
    return owned.contains(set) || conflictOver(set) == null;
  }
}
