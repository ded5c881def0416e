package io.memberlist.spring.internal.cache;

import io.memberlist.cluster.internal.eviction.Eviction;
import io.memberlist.spring.internal.cache.Proxies.Call;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Makes the application's changes to shared caches, and sends the eviction of each once. It sends
 * none for what a received eviction causes. Thread-safe.
 */
final class Changes {

  /** A change of one key or, if that is null, of the whole cache. */
  private record Change(SharedCache cache, @Nullable Object key) {}

  private final BiConsumer<Eviction, Boolean> sender;

  /** The thread's changes in progress, which a cache that wraps another makes twice. */
  private final ScopedValue<List<Change>> making = ScopedValue.newInstance();

  private final ScopedValue<Boolean> applying = ScopedValue.newInstance();

  Changes(BiConsumer<Eviction, Boolean> sender) {
    this.sender = sender;
  }

  /** Runs a call that changes one key or, if that is null, the whole cache. */
  @Nullable Object make(Call call, SharedCache cache, @Nullable Object key) throws Throwable {
    return make(call, List.of(new Change(cache, key)));
  }

  @Nullable Object clear(Call call, List<SharedCache> caches) throws Throwable {
    return make(call, caches.stream().map(cache -> new Change(cache, null)).toList());
  }

  /** Sends even if the call fails, because the source of the cached data has still changed. */
  private @Nullable Object make(Call call, List<Change> changes) throws Throwable {
    if (isApplying()) {
      return call.proceed();
    }
    var outer = making.orElse(List.of());
    var all = new ArrayList<>(outer);
    all.addAll(changes);
    try {
      changes.forEach(change -> change.cache.copies().misses().changed(change.key));
      return ScopedValue.where(making, all).call(call::proceed);
    } finally {
      boolean deferred = Decorators.defers(call.target(), call.name());
      for (var change : changes) {
        if (!outer.contains(change)) {
          sender.accept(change.cache.evictionOf(change.key), deferred);
        }
      }
    }
  }

  boolean isMaking(SharedCache cache, Object key) {
    return making.isBound() && making.get().contains(new Change(cache, key));
  }

  /** Removes entries on this instance only. */
  void apply(Runnable removal) {
    ScopedValue.where(applying, true).run(removal);
  }

  boolean isApplying() {
    return applying.isBound();
  }
}
