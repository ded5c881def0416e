package io.memberlist.spring.internal.cache;

import io.memberlist.cluster.internal.eviction.Eviction;
import io.memberlist.cluster.internal.eviction.EvictionSender;
import io.memberlist.spring.internal.cache.shared.LocalChanges;
import io.memberlist.spring.internal.events.ClusterEventCounts;
import io.memberlist.spring.internal.events.ClusterEventCounts.Outcome;
import io.memberlist.spring.internal.transaction.CommitRepeats;
import io.memberlist.spring.internal.transaction.HeldEvictions;

/**
 * Passes this instance's evictions to the channel at the right moments. Within a transaction that
 * is at its end, so that the others cannot reload the old value. Within a reactive transaction it
 * is at once, and again after the commit. Thread-safe.
 */
final class EvictionOutlet implements LocalChanges.Outlet {

  private final EvictionSender channel;
  private final CommitRepeats repeats = new CommitRepeats(this::sendNow);
  private final HeldEvictions held = new HeldEvictions(this::sendAndRepeat);

  /** The counters of cluster events, which evictions share once the publisher is known. */
  private volatile ClusterEventCounts counts = new ClusterEventCounts();

  private volatile boolean off;

  EvictionOutlet(EvictionSender channel) {
    this.channel = channel;
  }

  @Override
  public void send(Eviction eviction, boolean deferred) {
    held.send(eviction, deferred);
  }

  private void sendAndRepeat(Eviction eviction) {
    repeats.remember(eviction);
    sendNow(eviction);
  }

  /** Sends an eviction without regard to transactions. */
  void sendNow(Eviction eviction) {
    if (!off) {
      counts.count(Outcome.PUBLISHED, 1);
      channel.send(eviction);
    }
  }

  CommitRepeats repeats() {
    return repeats;
  }

  ClusterEventCounts counts() {
    return counts;
  }

  void countIn(ClusterEventCounts counts) {
    this.counts = counts;
  }

  /** Drops all further evictions, because the startup has found that none can be sent. */
  void switchOff() {
    off = true;
  }

  boolean isOff() {
    return off;
  }
}
