package io.memberlist.spring.internal.cache.shared;

import io.memberlist.cluster.internal.eviction.Eviction;
import io.memberlist.spring.internal.cache.proxies.Proxies.Call;
import io.memberlist.spring.internal.cache.stores.Decorators;
import java.lang.ref.Reference;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Makes the application's changes to shared caches, and sends the eviction of each once. It sends
 * none for what a received eviction causes. Thread-safe.
 */
public final class LocalChanges {

  /** Where evictions leave for the other members. */
  @FunctionalInterface
  public interface Outlet {

    /** {@code deferred} says that this instance's own cache changes only at the commit. */
    void send(Eviction eviction, boolean deferred);
  }

  /** A change of one key or, if that is null, of the whole cache. */
  private record Change(SharedCache cache, @Nullable Object key) {}

  private final Outlet outlet;
  private final CacheNames excluded;

  /** The thread's changes in progress, which a cache that wraps another makes twice. */
  private final ScopedValue<List<Change>> making = ScopedValue.newInstance();

  private final ScopedValue<Boolean> applying = ScopedValue.newInstance();

  LocalChanges(Outlet outlet, CacheNames excluded) {
    this.outlet = outlet;
    this.excluded = excluded;
  }

  /** Runs a call that removes one key. */
  @Nullable Object evict(Call call, SharedCache cache, Object key) throws Throwable {
    return make(
        call,
        List.of(new Change(cache, key)),
        (_, deferred) -> send(cache.outgoing().evictionOf(key), deferred));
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
          call,
          List.of(new Change(cache, key)),
          (_, deferred) -> send(cache.outgoing().putOf(key, value, mayClear), deferred));
    } finally {
      Reference.reachabilityFence(value);
    }
  }

  /** Runs a call that clears caches. */
  @Nullable Object clear(Call call, List<SharedCache> caches, ClearKind kind) throws Throwable {
    return make(
        call,
        caches.stream().map(cache -> new Change(cache, null)).toList(),
        (cache, deferred) -> {
          if (kind.spares(cache)) {
            cache.sparedClears().spareOthers(deferred);
          } else {
            send(new Eviction(cache.name(), null), deferred);
          }
        });
  }

  /** Sends even if the call fails, because the source of the cached data has still changed. */
  private @Nullable Object make(
      Call call, List<Change> changes, BiConsumer<SharedCache, Boolean> sending) throws Throwable {
    if (isApplying()) {
      return call.proceed();
    }
    var outer = making.orElse(List.of());
    var all = new ArrayList<>(outer);
    all.addAll(changes);
    try {
      changes.forEach(change -> change.cache.history().changed(change.key));
      return ScopedValue.where(making, all).call(call::proceed);
    } finally {
      boolean deferred = Decorators.defers(call.target(), call.name());
      for (var change : changes) {
        if (!outer.contains(change)) {
          sending.accept(change.cache, deferred);
        }
      }
    }
  }

  void sendClear(String cache) {
    send(new Eviction(cache, null));
  }

  void sendClearOfCopies(String cache) {
    if (!excluded.contains(cache)) {
      send(Reset.ofCopiesIn(cache));
    }
  }

  /** Sends an eviction for a change that has been made here. */
  public void send(Eviction eviction) {
    send(eviction, false);
  }

  private void send(@Nullable Eviction eviction, boolean deferred) {
    if (eviction != null && !excluded.contains(eviction.cache())) {
      outlet.send(eviction, deferred);
    }
  }

  /** Notes a put that has stayed local because its cache was not known to reload. */
  void putUnsent(SharedCache cache, Object key) {
    cache.history().unsent().add(key);
    sendUnsent(cache);
  }

  /** Sends the puts that stayed local just before the cache was known to reload, if it now is. */
  void sendUnsent(SharedCache cache) {
    if (cache.filling().reloads()) {
      for (var key : cache.history().unsent().take()) {
        send(cache.outgoing().putOf(key, cache.outgoing().valueOf(key), false), false);
      }
    }
  }

  boolean isMaking(SharedCache cache, Object key) {
    return making.isBound() && making.get().contains(new Change(cache, key));
  }

  /** Removes entries on this instance only. */
  void withoutSending(Runnable removal) {
    ScopedValue.where(applying, true).run(removal);
  }

  boolean isApplying() {
    return applying.isBound();
  }
}
