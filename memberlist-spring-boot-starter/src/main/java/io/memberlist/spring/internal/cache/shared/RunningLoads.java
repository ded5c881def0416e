package io.memberlist.spring.internal.cache.shared;

import io.memberlist.spring.internal.cache.proxies.Proxies.Call;
import io.memberlist.spring.internal.cache.stores.Store;
import io.memberlist.spring.internal.cache.stores.Stores;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache;
import org.springframework.cache.concurrent.ConcurrentMapCache;

/**
 * Removes entries without waiting for {@code @Cacheable(sync = true)} loads. A load locks a bucket
 * of the cache, so waiting for it would delay all later evictions. Instead, the eviction is noted,
 * and the value is removed once it is stored. This also covers a clear that skips entries being
 * loaded, as Caffeine's does. Thread-safe.
 */
final class RunningLoads {

  private final class Load {
    final Cache cache;
    final Object key;
    volatile long startedAt = KeyHistory.NEVER;
    long thread;

    /** A future's value is not known when the cache stores that future. */
    @Nullable Object value = Digest.UNREADABLE;

    Load(Cache cache, Object key) {
      this.cache = cache;
      this.key = key;
    }

    void start() {
      if (startedAt == KeyHistory.NEVER) {
        running.incrementAndGet();
        shared.learn(key);
        thread = Thread.currentThread().threadId();
        startedAt = shared.history().moment();
      }
    }

    Callable<@Nullable Object> startedBy(Callable<?> loader) {
      return () -> {
        start();
        value = loader.call();
        return value;
      };
    }

    /** Call it once, after the cache has stored the value. */
    void end() {
      if (startedAt != KeyHistory.NEVER) {
        running.decrementAndGet();
        endLoad(cache, key, value, startedAt, thread);
      }
    }
  }

  private final AtomicInteger running = new AtomicInteger();
  private final SharedCache shared;

  RunningLoads(SharedCache shared) {
    this.shared = shared;
  }

  /**
   * Calls {@link Cache#get(Object, Callable)} on {@code target}, which is or wraps {@code cache},
   * and tracks the load.
   */
  @Nullable Object get(Cache target, Cache cache, Object key, Callable<?> loader) {
    var load = prepare(cache, key);
    try {
      return target.get(key, load.startedBy(loader));
    } finally {
      load.end();
    }
  }

  /** Proceeds with an intercepted {@link Cache#get(Object, Callable)}, and tracks the load. */
  @Nullable Object get(Call call, Cache cache, Object key, Callable<?> loader) throws Throwable {
    var load = prepare(cache, key);
    call.arguments()[1] = load.startedBy(loader);
    try {
      return call.proceed();
    } finally {
      load.end();
    }
  }

  private Load prepare(Cache cache, Object key) {
    // Report the key now, because other kinds of cache may store it without calling the loader, for
    // example by copying it from a second-level store.
    if (!Stores.isMapOrCaffeine(cache)) {
      shared.learn(key);
    }
    return new Load(cache, key);
  }

  /** Proceeds with an intercepted {@link Cache#retrieve(Object, Supplier)}, and tracks the load. */
  @Nullable Object retrieve(Call call, Cache cache, Object key, Supplier<?> loader)
      throws Throwable {
    // Other caches may call the loader after this method returns, so their loads are not tracked.
    if (!Stores.isMapOrCaffeine(cache)) {
      shared.learn(key);
      return call.proceed();
    }
    var load = new Load(cache, key);
    call.arguments()[1] =
        (Supplier<?>)
            () -> {
              load.start();
              return loader.get();
            };
    // End the load once the cache has stored something. Caffeine stores the future immediately, but
    // a map cache stores the value later, on another thread.
    if (cache instanceof ConcurrentMapCache) {
      var loaded = (CompletableFuture<?>) Objects.requireNonNull(call.proceed());
      // Return a copy, because cancelling the whenComplete stage would skip load.end().
      return loaded.whenComplete((value, failure) -> load.end()).copy();
    }
    try {
      return call.proceed();
    } finally {
      load.end();
    }
  }

  /** Returns whether a loader's value, whose load that thread began at that moment, is stale. */
  boolean isOutdatedLoad(Object key, @Nullable Object value, long start, long thread) {
    return shared.history().isChanged(start, key, thread)
        || shared.history().isOutdated(start, key, () -> Digest.of(value));
  }

  /** Removes the value that a loader has stored, if it has become stale while it was loaded. */
  void endLoad(Cache store, Object key, @Nullable Object value, long start, long thread) {
    if (isOutdatedLoad(key, value, start, thread)) {
      shared.incoming().discard(store, key);
    }
  }

  /** Removes a stored value if another instance has evicted it since it was read or missed. */
  void discardIfOutdated(Cache store, Object key, @Nullable Object value, long readAt) {
    if (shared.history().isOutdated(readAt, key, () -> Digest.of(value))) {
      shared.incoming().discard(store, key);
    }
  }

  /**
   * Drops this instance's copy of a key, or of all if that is null, and never the data behind it.
   * Call it once the eviction has been noted. This is the only way in which the starter removes.
   */
  void drop(Cache cache, @Nullable Object key) {
    var store = Store.of(cache);
    var entries = running.get() == 0 || store.loads() ? null : Stores.entries(cache);
    if (store.writes()) {
      if (!store.dropWithoutWriter(key)) {
        shared.countKeyClear();
      }
    } else if (key != null) {
      // Skip an absent key, because evict could block on a load. A load that ended before the
      // eviction was noted has already stored its value, so its key is present.
      if (entries == null || entries.containsKey(key)) {
        cache.evict(key);
      }
    } else if (entries == null) {
      cache.clear();
    } else {
      entries.keySet().forEach(cache::evict);
    }
  }
}
