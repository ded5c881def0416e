package io.memberlist.cluster.internal.eviction;

import io.memberlist.channel.Gap;
import io.memberlist.cluster.internal.eviction.CacheMessage.Id;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * How far this instance has applied the evictions of each sender. The thread of the evictions
 * writes it, and that of the events reads it. Times are nanoseconds of the node's clock.
 */
final class Progress {

  private record Source(String sender, long run) {}

  private static final class Run {
    /** No eviction up to this number is still on its way. */
    long arrived;

    /** The numbers that have arrived and are yet to be applied, in ascending order. */
    final Set<Long> unapplied = new LinkedHashSet<>();

    /** Whether the evictions after {@link #arrived} are known to come here. */
    boolean connected;

    @Nullable Long askedAt;
  }

  /** Only runs that have long been quiet are forgotten, at the price of one needless question. */
  private static final int MOST_RUNS = 10_000;

  private final Map<Source, Run> runs = new LinkedHashMap<>(16, 0.75f, true);

  /** The gaps that no clear has made up for yet. */
  private final Set<Gap> gaps = new HashSet<>();

  private long startedAt;
  private @Nullable CompletableFuture<@Nullable Void> change;

  synchronized void started(long now) {
    startedAt = now;
    runs.values().forEach(run -> run.askedAt = null);
  }

  /** Notes an eviction, and returns what to call once it has been applied. */
  synchronized Runnable arrived(String sender, Id id) {
    var run = advance(sender, id);
    run.unapplied.add(id.number());
    return () -> change(() -> run.unapplied.remove(id.number()));
  }

  /** Notes that none of a sender's evictions up to this one is still on its way. */
  void passed(String sender, Id id) {
    change(() -> advance(sender, id));
  }

  /** Notes that evictions are missing until {@link #cleared}. */
  synchronized void missed(Gap gap) {
    gaps.add(gap);
    runs.forEach((source, run) -> run.connected &= !concerns(gap, source.sender));
  }

  /** Notes that the caches have been cleared for all gaps so far. */
  void cleared() {
    change(gaps::clear);
  }

  /** Returns whether all evictions up to a mark are applied, or were made before this start. */
  synchronized boolean hasApplied(String sender, Mark mark, long markArrivedAt) {
    var run = run(sender, mark.id());
    if (run.arrived == 0 && markArrivedAt - mark.ageNanos() - startedAt < 0) {
      advance(sender, mark.id());
    }
    long number = mark.id().number();
    return run.arrived >= number
        && (run.unapplied.isEmpty() || run.unapplied.iterator().next() > number)
        && (gaps.isEmpty() || gaps.stream().noneMatch(gap -> concerns(gap, sender)));
  }

  /**
   * Returns whether to ask the sender now, because the eviction may never come: it may be lost in a
   * gap, or date from just before this start.
   */
  synchronized boolean shouldAsk(String sender, Id id, long now, long pauseNanos) {
    var run = run(sender, id);
    if (run.connected || (run.askedAt != null && now - run.askedAt < pauseNanos)) {
      return false;
    }
    run.askedAt = now;
    return true;
  }

  /** Returns a future that completes when {@link #hasApplied} may have a new answer. */
  synchronized CompletableFuture<?> nextChange() {
    if (change == null) {
      change = new CompletableFuture<>();
    }
    return change;
  }

  private void change(Runnable update) {
    CompletableFuture<@Nullable Void> awaited;
    synchronized (this) {
      update.run();
      awaited = change;
      change = null;
    }
    if (awaited != null) {
      awaited.complete(null);
    }
  }

  private Run advance(String sender, Id id) {
    var run = run(sender, id);
    run.arrived = Math.max(run.arrived, id.number());
    run.connected = true;
    run.askedAt = null;
    return run;
  }

  private Run run(String sender, Id id) {
    var run = runs.computeIfAbsent(new Source(sender, id.run()), unused -> new Run());
    if (runs.size() > MOST_RUNS) {
      runs.remove(runs.keySet().iterator().next());
    }
    return run;
  }

  private static boolean concerns(Gap gap, String sender) {
    return gap.cause() == Gap.Cause.RESTARTED || gap.sender().equals(sender);
  }
}
