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
 * Removes entries without waiting for the loads of {@code @Cacheable(sync = true)}. Such a load
 * locks a bucket of its cache: an eviction that waited for it would hold up all later ones, and
 * Caffeine's clear passes it over. So the loading thread removes a value that became outdated while
 * it was loaded. Thread-safe.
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

    /** Is called once the cache has stored what was loaded. */
    void end() {
      // A hit starts no load, and should not pay for a look into the set.
      if (started && running.remove(this) && outdated && Stores.isMapOrCaffeine(cache)) {
        cache.evict(key);
      }
    }
  }

  private final Set<Load> running = ConcurrentHashMap.newKeySet();
  private final Consumer<Object> stored;

  /** Tells {@code stored} of each key before the cache may store it. */
  Loads(Consumer<Object> stored) {
    this.stored = stored;
  }

  /** Calls {@link Cache#get(Object, Callable)} of a target that ends in the given cache. */
  @Nullable Object get(Cache target, Cache cache, Object key, Callable<?> loader) {
    var load = prepare(cache, key);
    try {
      return target.get(key, load.startedBy(loader));
    } finally {
      load.end();
    }
  }

  /** Proceeds with a call of {@link Cache#get(Object, Callable)} that ends in the given cache. */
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

  /** Proceeds with a call of {@link Cache#retrieve(Object, Supplier)} that ends in the cache. */
  @Nullable Object retrieve(Call call, Cache cache, Object key, Supplier<?> loader)
      throws Throwable {
    // Other kinds of cache may start a load at any time, so that nothing would end it.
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
    // Caffeine stores the future at once. A map cache stores its value, on another thread.
    if (cache instanceof ConcurrentMapCache) {
      var loaded = (CompletableFuture<?>) Objects.requireNonNull(call.proceed());
      // The caller gets a copy, since cancelling the stage itself would skip its action.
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
    // A load that ends without seeing the mark has stored its value by now.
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
