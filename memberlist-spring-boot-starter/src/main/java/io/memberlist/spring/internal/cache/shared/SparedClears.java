package io.memberlist.spring.internal.cache.shared;

import io.memberlist.channel.Gap;
import io.memberlist.cluster.internal.eviction.Eviction;
import io.memberlist.spring.internal.transaction.HeldEvictions;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Spares a table the clears that are meant for copies, because nothing would fill it again. Any
 * cache counts as a table until it is seen to {@linkplain SharedCache#holdsCopies hold copies}, so
 * a spared clear stays due, and is made at that moment, however late. Thread-safe: a clear is noted
 * before the cache's kind is read, and the kind changes before {@link #catchUp} is called.
 */
final class SparedClears {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.cluster");

  private final SharedCache cache;
  private final LocalChanges sender;
  private final SharedCaches.Host host;

  /** Announces the clear that is due on this instance. Null if none is. */
  private final AtomicReference<@Nullable Runnable> dueHere = new AtomicReference<>();

  private final AtomicBoolean dueOnOthers = new AtomicBoolean();

  /** A clear becomes due only when its transaction ends, or the others would load old rows. */
  private final HeldEvictions untilCommit = new HeldEvictions(_ -> becomeDueOnOthers());

  SparedClears(SharedCache cache, LocalChanges sender, SharedCaches.Host host) {
    this.sender = sender;
    this.cache = cache;
    this.host = host;
  }

  /** Spares this instance's table the clear after a gap. */
  void spareAfterGap(Gap.Cause cause, String reason) {
    if (dueHere.getAndSet(() -> host.cleared(List.of(cache.name()), cause, reason)) == null
        && cache.mayHaveEntries()) {
      log.info(
          "Cache '{}' keeps its entries, because nothing is known to load them again. It may have"
              + " missed evictions: {}",
          cache.name(),
          reason);
    }
    catchUp();
  }

  /** Spares this instance's table a reset by code that it may be running too. */
  void spareReset() {
    dueHere.compareAndSet(null, () -> {});
    catchUp();
  }

  /**
   * Spares the other instances' tables a clear that this one has made.
   *
   * @param deferred whether this instance's own cache changes only at the commit
   */
  void spareOthers(boolean deferred) {
    untilCommit.send(new Eviction(cache.name(), null), deferred);
  }

  /** Another instance may know of its copies, while this one, such as a worker, never will. */
  private void becomeDueOnOthers() {
    if (!cache.holdsCopies()) {
      sender.sendClearOfCopies(cache.name());
    }
    dueOnOthers.set(true);
    catchUp();
  }

  /** Makes the clears that are due, if the cache has turned out to hold copies. */
  void catchUp() {
    if (!cache.holdsCopies()) {
      return;
    }
    if (dueHere.getAndSet(null) instanceof Runnable announcement) {
      cache.incoming().clear();
      announcement.run();
    }
    if (dueOnOthers.getAndSet(false)) {
      sender.sendClear(cache.name());
    }
  }
}
