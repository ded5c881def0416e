package io.memberlist.spring.internal.cache.shared;

import io.memberlist.spring.internal.cache.proxies.Intercepted;
import io.memberlist.spring.internal.cache.proxies.Proxies;
import io.memberlist.spring.internal.cache.stores.Decorators;
import io.memberlist.spring.internal.cache.stores.Stores;
import io.memberlist.spring.internal.cache.stores.UnknownKinds;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;

/** Wraps the shared caches of one manager or resolver, and reuses the latest proxy of each name. */
final class CacheProxies {

  private record Proxied(Cache target, CacheCalls calls) {}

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
    var calls = callsOf(asked, cache);
    return calls == null ? cache : calls.proxy();
  }

  /** Like {@link #of}, for one call of a {@code @Cacheable} method. */
  Cache loadingViewOf(@Nullable String asked, Cache cache) {
    var calls = callsOf(asked, cache);
    return calls == null ? cache : new LoadingView(calls);
  }

  /** Like {@link #of}, for {@code @CachePut}, whose put is always a change. */
  Cache replacingViewOf(Cache cache) {
    var proxy = of(null, cache);
    var name = proxy.getName();
    var shared = name == null ? null : caches.find(name);
    return shared == null
        ? proxy
        : Proxies.ofRole(
            Cache.class,
            proxy,
            call ->
                call.name().equals("put") && call.arguments()[0] != null
                    ? caches.sender().put(call, shared, true)
                    : call.proceed());
  }

  /**
   * Asks a manager for a cache, and returns its proxy or loading view. The cache may be refused
   * under another name, or by a manager behind this one, although a property covers it here.
   */
  @Nullable Cache from(CacheManager manager, String asked, boolean loads) {
    try {
      var cache = caches.managers().ask(manager, asked);
      return cache == null ? null : loads ? loadingViewOf(asked, cache) : of(asked, cache);
    } catch (UnknownKinds.RefusedException e) {
      if (caches.excluded().contains(asked) || caches.managers().isOfSharedStore(manager)) {
        caches.unknownKinds().accept(e);
        return from(manager, asked, loads);
      }
      throw caches.unknownKinds().naming(manager, e);
    }
  }

  private @Nullable CacheCalls callsOf(@Nullable String asked, Cache cache) {
    var known = knownAs(asked, cache);
    return known != null ? known : byOwnName(asked, cache);
  }

  private @Nullable CacheCalls byOwnName(@Nullable String asked, Cache cache) {
    var name = cache.getName();
    if (name != null && !name.equals(asked)) {
      if (asked != null) {
        caches.renamed(asked, name);
      }
      var known = knownAs(name, cache);
      if (known != null) {
        return known;
      }
    }
    if (!needsProxy(cache)) {
      return CacheCalls.of(cache);
    }
    var calls = new CacheCalls(caches, name, cache);
    if (latest.put(name, new Proxied(cache, calls)) instanceof Proxied(var _, var before)
        && Stores.areTwins(before.store(), calls.store())
        && !isKeptByManager(name, calls.store())) {
      calls.shared().forget(before.store()); // Or each hit would add to the work of an eviction.
    }
    return calls;
  }

  /** A manager that returns the same decorator again may have one for each tenant. */
  @SuppressWarnings("ReferenceEquality")
  private boolean isKeptByManager(String name, Cache store) {
    return caches.managers().cachesNamed(name).stream().anyMatch(each -> each == store);
  }

  /**
   * Returns whether a cache still needs a proxy. A store such as Redis needs one too if its cache
   * name is shared. Other members may refill their local caches from that store, so they must also
   * evict after it has changed.
   */
  private boolean needsProxy(Cache cache) {
    if (cache instanceof Intercepted) {
      return false;
    }
    var name = cache.getName();
    if (name == null || !caches.selects(name)) {
      return false;
    }
    if (caches.find(name) != null || caches.isEvicted(Decorators.unwrap(cache))) {
      return true;
    }
    caches.unknownKinds().leftOut(name, cache);
    return false;
  }

  private @Nullable CacheCalls knownAs(@Nullable String name, Cache cache) {
    var known = name == null ? null : latest.get(name);
    return known != null && Decorators.areAlike(known.target, cache) ? known.calls : null;
  }

  void forget(String name) {
    latest.remove(name);
  }
}
