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
 * Tracks how far this instance has applied the evictions of each sender. The eviction channel's
 * thread records the progress, and the event channel's thread queries it. Times are nanoseconds of
 * the node's clock.
 */
final class Progress {

  private record Source(String sender, long run) {}

  private static final class Run {
    /** The highest sequence number up to which no more evictions are expected to arrive. */
    long arrived;

    /** The sequence numbers of the evictions received but not yet applied, in ascending order. */
    final Set<Long> unapplied = new LinkedHashSet<>();

    /**
     * Whether the sender's evictions numbered above {@link #arrived} can be expected to reach this
     * instance. False at first, and again after possible message loss.
     */
    boolean connected;

    @Nullable Long askedAt;
  }

  /**
   * The maximum size of {@link #runs}, which gains an entry for each sender and each restart of a
   * sender. The least recently used entry is dropped first. If it is needed again, this node may
   * have to ask that sender whether any evictions are still in flight.
   */
  private static final int MOST_RUNS = 10_000;

  private final Map<Source, Run> runs = new LinkedHashMap<>(16, 0.75f, true);

  /** The possible message losses for which the caches have not been cleared yet. */
  private final Set<Gap> gaps = new HashSet<>();

  private long startedAt;
  private @Nullable CompletableFuture<@Nullable Void> change;

  synchronized void started(long now) {
    startedAt = now;
    runs.values().forEach(run -> run.askedAt = null);
  }

  /** Records the arrival of an eviction, and returns a callback to run once it has been applied. */
  synchronized Runnable arrived(String sender, Id id) {
    var run = advance(sender, id);
    run.unapplied.add(id.number());
    return () -> change(() -> run.unapplied.remove(id.number()));
  }

  /** Records that none of a sender's evictions up to {@code id} is still in flight. */
  void passed(String sender, Id id) {
    change(() -> advance(sender, id));
  }

  /**
   * Records possible message loss. The affected senders' evictions count as not applied until
   * {@link #cleared} is called.
   */
  synchronized void missed(Gap gap) {
    gaps.add(gap);
    runs.forEach((source, run) -> run.connected &= !concerns(gap, source.sender));
    if (gap.cause() == Gap.Cause.RESTARTED) {
      runs.values().forEach(run -> run.unapplied.clear()); // An error may have lost some for good.
    }
  }

  /** Records that the caches have been cleared, which makes up for all message loss so far. */
  void cleared() {
    change(gaps::clear);
  }

  /**
   * Returns whether all of a sender's evictions up to the one that {@code mark} identifies have
   * been applied, or can be ignored because they were made before this node started.
   */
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
   * Returns whether to ask the sender now if eviction {@code id} is still in flight; it may have
   * been lost, or sent just before this node started. Returns false if the sender's evictions are
   * expected to arrive ({@code connected}), or if it was asked less than {@code pauseNanos} ago.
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
