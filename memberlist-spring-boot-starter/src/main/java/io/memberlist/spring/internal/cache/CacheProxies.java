package io.memberlist.spring.internal.cache;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import org.springframework.cache.Cache;

/** Wraps the shared caches of one manager or resolver, and reuses the latest proxy of each name. */
final class CacheProxies implements UnaryOperator<Cache> {

  private record Proxied(Cache target, Cache proxy) {}

  private final SharedCaches caches;
  private final boolean exact;
  private final Map<String, Proxied> latest = new ConcurrentHashMap<>();

  /** {@code exact} says whether a proxy must have the class of its cache. */
  CacheProxies(SharedCaches caches, boolean exact) {
    this.exact = exact;
    this.caches = caches;
  }

  @Override
  public Cache apply(Cache cache) {
    var name = cache.getName();
    var known = name == null ? null : latest.get(name);
    if (known != null && Decorators.areAlike(known.target, cache)) {
      return known.proxy;
    }
    if (!caches.needsProxy(cache)) {
      return cache;
    }
    var proxy = new CacheCalls(caches, name, cache, exact).proxy();
    latest.put(name, new Proxied(cache, proxy));
    return proxy;
  }

  void forget(String name) {
    latest.remove(name);
  }
}
