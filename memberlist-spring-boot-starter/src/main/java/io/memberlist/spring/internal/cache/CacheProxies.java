package io.memberlist.spring.internal.cache;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache;

/** Wraps the shared caches of one manager or resolver, and reuses the latest proxy of each name. */
final class CacheProxies {

  private record Proxied(Cache target, Cache proxy) {}

  private final SharedCaches caches;
  private final Map<String, Proxied> latest = new ConcurrentHashMap<>();

  CacheProxies(SharedCaches caches) {
    this.caches = caches;
  }

  /**
   * Returns the proxy of a cache if it is shared, and otherwise the cache.
   *
   * @param asked the name for which a manager or resolver has returned it, if there is one
   */
  Cache of(@Nullable String asked, Cache cache) {
    var name = cache.getName();
    if (asked != null && name != null && !name.equals(asked)) {
      caches.renamed(asked, name);
    }
    var known = name == null ? null : latest.get(name);
    if (known != null && Decorators.areAlike(known.target, cache)) {
      return known.proxy;
    }
    if (!caches.needsProxy(cache)) {
      return cache;
    }
    var proxy = new CacheCalls(caches, name, cache).proxy();
    latest.put(name, new Proxied(cache, proxy));
    return proxy;
  }

  void forget(String name) {
    latest.remove(name);
  }
}
