package io.memberlist.spring.internal.cache;

import io.memberlist.spring.internal.cache.Proxies.Call;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache;

/**
 * Removes entries without waiting for the loads of {@code @Cacheable(sync = true)}. Such a load
 * locks a bucket of its cache, and an eviction that waited for it would hold up all later ones. So
 * the loading thread removes a value that became outdated while it was loaded. Thread-safe.
 */
final class Loads {

  private final class Load implements Callable<@Nullable Object> {
    final Object key;
    final Callable<?> loader;
    volatile boolean started;
    volatile boolean outdated;

    Load(Object key, Callable<?> loader) {
      this.key = key;
      this.loader = loader;
    }

    @Override
    public @Nullable Object call() throws Exception {
      started = true;
      running.add(this);
      return loader.call();
    }
  }

  private final Set<Load> running = ConcurrentHashMap.newKeySet();

  /** Proceeds with a call of {@link Cache#get(Object, Callable)} that ends in the given cache. */
  @Nullable Object get(Call call, Cache cache, Object key, Callable<?> loader) throws Throwable {
    var load = new Load(key, loader);
    call.arguments()[1] = load;
    try {
      return call.proceed();
    } finally {
      // A hit starts no load, and should not pay for a look into the set.
      if (load.started && running.remove(load) && load.outdated && Stores.isPlain(cache)) {
        cache.evict(key);
      }
    }
  }

  void evict(Cache cache, Object key) {
    var entries = entriesIfLoading(cache);
    if (entries != null) {
      running.stream().filter(load -> load.key.equals(key)).forEach(load -> load.outdated = true);
    }
    // A load that ends without seeing the mark has stored its value by now.
    if (entries == null || entries.containsKey(key)) {
      cache.evict(key);
    }
  }

  void clear(Cache cache) {
    var entries = entriesIfLoading(cache);
    if (entries == null) {
      cache.clear();
    } else {
      running.forEach(load -> load.outdated = true);
      entries.keySet().forEach(cache::evict);
    }
  }

  private @Nullable Map<?, ?> entriesIfLoading(Cache cache) {
    return running.isEmpty() || !Stores.isPlain(cache) ? null : Stores.entries(cache);
  }
}
