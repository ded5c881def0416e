package io.memberlist.spring.internal.cache.shared;

import io.memberlist.cluster.internal.eviction.Eviction;
import io.memberlist.spring.internal.cache.proxies.Proxies.Call;
import io.memberlist.spring.internal.cache.stores.Decorators;
import java.lang.ref.Reference;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Function;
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

  /** Runs a call that removes one key or, if that is null, all. */
  @Nullable Object evict(Call call, SharedCache cache, @Nullable Object key) throws Throwable {
    return make(call, List.of(new Change(cache, key)), _ -> cache.outgoing().evictionOf(key));
  }

  /**
   * Runs a put, which spares an equal value on the other instances.
   *
   * @param mayClear whether a key that cannot be sent is worth a clear
   */
  @Nullable Object put(Call call, SharedCache cache, boolean mayClear) throws Throwable {
    var key = Objects.requireNonNull(call.arguments()[0]);
    var value = call.arguments()[1];
    try {
      return make(
          call, List.of(new Change(cache, key)), _ -> cache.outgoing().putOf(key, value, mayClear));
    } finally {
      Reference.reachabilityFence(value);
    }
  }

  @Nullable Object clear(Call call, List<SharedCache> caches) throws Throwable {
    var changes = caches.stream().map(cache -> new Change(cache, null)).toList();
    return make(call, changes, change -> change.cache.outgoing().evictionOf(null));
  }

  /** Sends even if the call fails, because the source of the cached data has still changed. */
  private @Nullable Object make(
      Call call, List<Change> changes, Function<Change, @Nullable Eviction> evictions)
      throws Throwable {
    if (isApplying()) {
      return call.proceed();
    }
    var outer = making.orElse(List.of());
    var all = new ArrayList<>(outer);
    all.addAll(changes);
    try {
      changes.forEach(change -> change.cache.copies().changed(change.key));
      return ScopedValue.where(making, all).call(call::proceed);
    } finally {
      boolean deferred = Decorators.defers(call.target(), call.name());
      for (var change : changes) {
        var eviction = outer.contains(change) ? null : evictions.apply(change);
        if (eviction != null) {
          sender.accept(eviction, deferred);
        }
      }
    }
  }

  /** Sends the puts that stayed local just before the cache was known to reload, if it now is. */
  void sendUnsent(SharedCache cache) {
    if (cache.copies().anywhere().reloads()) {
      for (var key : cache.copies().unsent().take()) {
        var eviction = cache.outgoing().putOf(key, cache.outgoing().valueOf(key), false);
        if (eviction != null) {
          sender.accept(eviction, false);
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
