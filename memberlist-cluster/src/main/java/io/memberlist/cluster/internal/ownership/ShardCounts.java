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
 * Keeps instances that count the same shards differently from being ready together. The one that
 * comes second waits, and so leaves all work to the others. That needs no help from them, so it
 * also holds beside older versions.
 */
final class ShardCounts {

  /** Shards for which a ready instance has another count than this one. */
  record Conflict(ShardSet own, int otherCount, String instance) {}

  /** The shards of the other ready instances, each with one that uses them. */
  private volatile Map<ShardSet, String> others = Map.of();

  /** The shards of which this instance owned its share before there was a conflict. */
  private volatile Set<ShardSet> owned = Set.of();

  private @Nullable Conflict conflict;
  private long conflictSince;

  /** Follows the shards of the other ready instances, and returns whether the conflict changed. */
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
   * Returns whether this instance must not be ready. Where both sides already are, their patience
   * differs, so that only one gives way: the one that has not owned the shards, else the one with
   * the higher count.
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

  /** Returns false for shards that came into conflict before they were owned. Thread-safe. */
  boolean mayOwn(ShardSet set) {
    return owned.contains(set) || conflictOver(set) == null;
  }
}
