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
 * Prevents instances that use different counts for the same shard set from being ready at the same
 * time. The instance that comes second waits, and leaves all work to the others. They need not
 * cooperate, so this also works when they run an older version.
 */
final class ShardCounts {

  /** A local shard set for which another ready instance uses a different count. */
  record Conflict(ShardSet own, int otherCount, String instance) {}

  /**
   * The shard sets of the other ready instances, each mapped to the name of one instance using it.
   */
  private volatile Map<ShardSet, String> others = Map.of();

  /** The shard sets in which this instance owns its share, and did so before any conflict arose. */
  private volatile Set<ShardSet> owned = Set.of();

  private @Nullable Conflict conflict;
  private long conflictSince;

  /**
   * Records the shard sets of the other ready instances, and looks for one whose count differs from
   * the local count. Returns whether that conflict has appeared, changed or ended.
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
   * Returns whether a conflict of shard counts forbids this instance to be ready. If both sides are
   * already ready, they use different time-outs so that only one withdraws: the side that has not
   * owned the shards yet or, if that is a tie, the side with the higher count.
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
   * Returns whether this instance may own shards of a set. It may not if a ready peer uses a
   * different count, unless it already owned its share before that conflict. Thread-safe.
   */
  boolean mayOwn(ShardSet set) {
    return owned.contains(set) || conflictOver(set) == null;
  }
}
