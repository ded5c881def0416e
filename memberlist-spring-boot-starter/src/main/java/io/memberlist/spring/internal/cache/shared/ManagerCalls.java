package io.memberlist.spring.internal.cache.shared;

import io.memberlist.spring.internal.cache.proxies.Proxies;
import io.memberlist.spring.internal.cache.proxies.Proxies.Call;
import io.memberlist.spring.internal.cache.stores.Stores;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;

/** Handles the calls to the proxy of one cache manager. Thread-safe. */
final class ManagerCalls implements Proxies.Advice {

  private final SharedCaches caches;
  private final CacheProxies proxies;
  private final String beanName;

  /** The caches of earlier resets, which the manager may no longer list. */
  private final Set<String> resetBefore = ConcurrentHashMap.newKeySet();

  ManagerCalls(SharedCaches caches, CacheProxies proxies, String beanName) {
    this.caches = caches;
    this.proxies = proxies;
    this.beanName = beanName;
  }

  CacheProxies proxies() {
    return proxies;
  }

  @Override
  public @Nullable Object around(Call call) throws Throwable {
    var arguments = call.arguments();
    if (call.name().equals("resetCaches")) {
      return reset(call);
    }
    if (call.name().equals("removeCache")
        && arguments.length == 1
        && arguments[0] instanceof String name) {
      return remove(call, name);
    }
    var asked = arguments.length == 1 && arguments[0] instanceof String name ? name : null;
    if (asked != null
        && call.name().equals("getCache")
        && call.method().getReturnType() == Cache.class) {
      return proxies.from((CacheManager) call.target(), asked, false);
    }
    var result = call.proceed();
    if (result instanceof Cache cache) {
      var proxy = proxies.of(asked, cache);
      if (!call.method().getReturnType().isInstance(proxy)) {
        throw new IllegalStateException(
            "Cache eviction cannot see the evictions of the cache that %s returns. Return a Cache, or %s"
                .formatted(call.method(), Proxies.remedy(cache.getClass())));
      }
      return proxy;
    }
    return result;
  }

  private @Nullable Object reset(Call call) throws Throwable {
    // Besides this manager's caches, clear the listed ones that do not exist here yet.
    var own = ((CacheManager) call.target()).getCacheNames();
    var existing = Set.copyOf(caches.existing());
    var shared = caches.names();
    shared.stream()
        .filter(name -> own.contains(name) || !existing.contains(name))
        .forEach(resetBefore::add);
    var names = shared.stream().filter(resetBefore::contains).toList();
    try {
      return caches.sender().clear(call, caches.named(names), ClearKind.of(caches.runners()));
    } finally {
      caches.sendReset(beanName, names);
    }
  }

  private @Nullable Object remove(Call call, String name) throws Throwable {
    if (!caches.isShared(name)) {
      var result = call.proceed();
      if (Stores.createsLocalCaches((CacheManager) call.target()) && caches.selects(name)) {
        caches.sender().sendClear(name); // Other instances may have created it.
      }
      return result;
    }
    // A removal always travels, because nothing is kept that could send it later.
    var result = caches.sender().clear(call, caches.named(List.of(name)), ClearKind.CHANGE);
    resetBefore.remove(name);
    caches.removed(name);
    return result;
  }
}
