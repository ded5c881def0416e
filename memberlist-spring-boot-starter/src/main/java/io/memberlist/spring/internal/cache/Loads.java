package io.memberlist.spring.internal.cache;

import io.memberlist.spring.internal.cache.Proxies.Call;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache;
import org.springframework.cache.concurrent.ConcurrentMapCache;

/**
 * Removes entries without waiting for {@code @Cacheable(sync = true)} loads, which lock a bucket of
 * the cache. A blocked eviction would delay all later ones, and Caffeine's clear skips entries
 * being loaded. Instead, the loading thread removes its value if it was evicted during the load.
 * This applies only to Spring's own map and Caffeine caches. Thread-safe.
 */
final class Loads {

  private final class Load {
    final Cache cache;
    final Object key;
    volatile boolean started;
    volatile boolean outdated;

    Load(Cache cache, Object key) {
      this.cache = cache;
      this.key = key;
    }

    void start() {
      stored.accept(key);
      started = true;
      running.add(this);
    }

    Callable<@Nullable Object> startedBy(Callable<?> loader) {
      return () -> {
        start();
        return loader.call();
      };
    }

    /**
     * Evicts the value from a map or Caffeine cache if it became stale while loading. Call it after
     * the cache has stored the value.
     */
    void end() {
      // Check 'started' first, to spare cache hits the set lookup.
      if (started && running.remove(this) && outdated && Stores.isMapOrCaffeine(cache)) {
        cache.evict(key);
      }
    }
  }

  private final Set<Load> running = ConcurrentHashMap.newKeySet();
  private final Consumer<Object> stored;

  /** Passes each key to {@code stored} before the cache may store it. */
  Loads(Consumer<Object> stored) {
    this.stored = stored;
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
    // Other kinds of cache may store a key without a load, for example from a second level.
    if (!Stores.isMapOrCaffeine(cache)) {
      stored.accept(key);
    }
    return new Load(cache, key);
  }

  /** Proceeds with an intercepted {@link Cache#retrieve(Object, Supplier)}, and tracks the load. */
  @Nullable Object retrieve(Call call, Cache cache, Object key, Supplier<?> loader)
      throws Throwable {
    // Other caches may call the loader after this method returns, so their loads are not tracked.
    if (!Stores.isMapOrCaffeine(cache)) {
      stored.accept(key);
      return call.proceed();
    }
    var load = new Load(cache, key);
    call.arguments()[1] =
        (Supplier<?>)
            () -> {
              load.start();
              return loader.get();
            };
    // Caffeine stores the future immediately, but a map cache stores the value later, on another
    // thread.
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

  void evict(Cache cache, Object key) {
    var entries = entriesIfLoading(cache);
    if (!running.isEmpty()) {
      running.stream().filter(load -> load.key.equals(key)).forEach(load -> load.outdated = true);
    }
    // A load that finished before it was marked outdated has already stored its value, so evict it
    // here.
    if (entries == null || entries.containsKey(key)) {
      cache.evict(key);
    }
  }

  void clear(Cache cache) {
    var entries = entriesIfLoading(cache);
    running.forEach(load -> load.outdated = true);
    if (entries == null) {
      cache.clear();
    } else {
      entries.keySet().forEach(cache::evict);
    }
  }

  private @Nullable Map<?, ?> entriesIfLoading(Cache cache) {
    return running.isEmpty() || !Stores.isPlain(cache) ? null : Stores.entries(cache);
  }
}
