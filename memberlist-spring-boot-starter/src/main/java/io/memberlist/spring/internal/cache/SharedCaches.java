package io.memberlist.spring.internal.cache;

import io.memberlist.spring.internal.cache.Proxies.Call;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.scope.ScopedObject;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.interceptor.AbstractCacheResolver;
import org.springframework.cache.interceptor.CacheResolver;

/**
 * Notices changes to the shared caches of an application, through proxies of its caches and their
 * managers, and applies the evictions of other members. Thread-safe.
 */
public final class SharedCaches implements LocalCaches {

  /** A change of one key or, if that is null, of the whole cache. */
  private record Change(String cache, @Nullable Object key) {}

  private record Proxied(Cache target, Cache proxy) {}

  private final Map<String, SharedCache> caches = new LinkedHashMap<>();
  private final Consumer<Eviction> others;

  /** Weak, because a scoped manager ends with its request or session. */
  private final Set<CacheManager> managers =
      Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

  /** What the thread is changing, so that a cache in front of another sends a change once. */
  @SuppressWarnings("ThreadLocalUsage") // Applications in one JVM have separate caches.
  private final ThreadLocal<List<Change>> changing = new ThreadLocal<>();

  /** Set while the thread applies what it has received, which must not be sent back. */
  private final ThreadLocal<Boolean> applying = new ThreadLocal<>();

  /** Shares the named caches, and passes their changes to {@code others}. */
  public SharedCaches(Set<String> names, Consumer<Eviction> others) {
    names.forEach(
        name -> caches.put(name, new SharedCache(name, () -> List.copyOf(managers).iterator())));
    this.others = others;
  }

  /** Returns a proxy if the bean is a cache manager or a shared cache, and otherwise the bean. */
  public Object intercept(Object bean) {
    if (bean instanceof CacheManager manager && !(bean instanceof Intercepted)) {
      add(manager);
      var proxies = proxies();
      Set<String> resetBefore = ConcurrentHashMap.newKeySet();
      return Proxies.ofManager(manager, call -> onManager(call, proxies, resetBefore), proxies);
    }
    return bean instanceof Cache cache ? proxies().apply(cache) : bean;
  }

  /** Makes received evictions reach the caches of a manager. */
  public void add(CacheManager manager) {
    // A scoped proxy works only within its scope, and each manager behind it is added by itself.
    if (!(manager instanceof ScopedObject)) {
      managers.add(
          manager instanceof Intercepted proxy ? (CacheManager) proxy.getWrappedObject() : manager);
    }
  }

  void addManagerOf(CacheResolver resolver) {
    if (resolver instanceof AbstractCacheResolver managed) {
      try {
        add(managed.getCacheManager());
      } catch (IllegalStateException e) {
        // A resolver without a manager has its caches noted when it returns them.
      }
    }
  }

  /** Returns the names that managers list, and the shared names that have been in use. */
  List<String> existing() {
    var names = new ArrayList<String>();
    for (var manager : List.copyOf(managers)) {
      try {
        names.addAll(manager.getCacheNames());
      } catch (RuntimeException e) {
        // The manager is reported when an eviction cannot reach it.
      }
    }
    caches.keySet().stream().filter(name -> cache(name).wasSeen()).forEach(names::add);
    return names;
  }

  /** Returns a function that gives a shared cache its proxy, and reuses the latest of each name. */
  UnaryOperator<Cache> proxies() {
    var latest = new ConcurrentHashMap<String, Proxied>();
    return cache -> {
      var name = cache.getName();
      var known = name == null ? null : latest.get(name);
      if (known != null && Decorators.areAlike(known.target, cache)) {
        return known.proxy;
      }
      if (!needsProxy(cache)) {
        return cache;
      }
      var proxy = proxy(name, cache);
      latest.put(name, new Proxied(cache, proxy));
      return proxy;
    };
  }

  boolean needsProxy(Cache cache) {
    return caches.containsKey(cache.getName()) && !(cache instanceof Intercepted);
  }

  private Cache proxy(String name, Cache cache) {
    var store = Decorators.unwrap(cache);
    cache(name).add(store);
    var loads = cache(name).loads();
    var target = Decorators.withoutInnerProxy(cache);
    return Proxies.ofCache(
        target,
        call -> onCache(name, call),
        (key, loader) -> loads.get(target, store, key, loader));
  }

  /** Returns a view of a cache for {@code @CachePut}, in which a put evicts on other members. */
  Cache replacing(Cache cache) {
    var name = cache.getName();
    return !caches.containsKey(name)
        ? cache
        : Proxies.of(
            Cache.class,
            cache,
            call ->
                call.name().equals("put")
                    ? change(call, List.of(new Change(name, call.arguments()[0])))
                    : call.proceed());
  }

  private @Nullable Object onManager(
      Call call, UnaryOperator<Cache> proxies, Set<String> resetBefore) throws Throwable {
    if (call.name().equals("resetCaches")) {
      // A cache that no manager has created yet may exist on other members.
      var own = ((CacheManager) call.target()).getCacheNames();
      var existing = existing();
      names().stream()
          .filter(name -> own.contains(name) || !existing.contains(name))
          .forEach(resetBefore::add);
      // A manager no longer lists the caches that an earlier reset has removed.
      return clearing(call, names().stream().filter(resetBefore::contains).toList());
    }
    if (call.name().equals("removeCache") && call.arguments().length == 1) {
      return clearing(call, names().stream().filter(n -> n.equals(call.arguments()[0])).toList());
    }
    var result = call.proceed();
    if (result instanceof Cache cache) {
      var proxy = proxies.apply(cache);
      return call.method().getReturnType().isInstance(proxy) ? proxy : cache;
    }
    return result;
  }

  private @Nullable Object onCache(String name, Call call) throws Throwable {
    var arguments = call.arguments();
    var key = arguments.length == 0 ? null : arguments[0];
    switch (call.name()) {
      case "evict", "evictIfPresent", "clear", "invalidate" -> {
        // A subclass may overload these names, with an effect that only a clear is sure to cover.
        var types = call.method().getParameterTypes();
        boolean one = types.length == 1 && types[0] == Object.class;
        return change(call, List.of(new Change(name, one ? key : null)));
      }
      case "put", "putIfAbsent", "get", "retrieve" -> {
        if (key != null && arguments.length == 2 && !(arguments[1] instanceof Class)) {
          if (call.name().equals("get") && arguments[1] instanceof Callable<?> loader) {
            var cache = Decorators.unwrap((Cache) call.target());
            return cache(name).loads().get(call, cache, key, loader);
          }
          if (call.name().equals("retrieve") && arguments[1] instanceof Supplier<?> loader) {
            var cache = Decorators.unwrap((Cache) call.target());
            return cache(name).loads().retrieve(call, cache, key, loader);
          }
          cache(name).stored(key);
        }
      }
      default -> {}
    }
    return call.proceed();
  }

  private @Nullable Object clearing(Call call, Collection<String> names) throws Throwable {
    return change(call, names.stream().map(name -> new Change(name, null)).toList());
  }

  /** Tells the others even if the call fails, because the data behind the cache has changed. */
  private @Nullable Object change(Call call, List<Change> changes) throws Throwable {
    if (applying.get() != null) {
      return call.proceed();
    }
    var outer = Objects.requireNonNullElse(changing.get(), List.<Change>of());
    var all = new ArrayList<>(outer);
    all.addAll(changes);
    changing.set(all);
    try {
      return call.proceed();
    } finally {
      changing.set(outer);
      for (var change : changes) {
        if (!outer.contains(change)) {
          others.accept(cache(change.cache).evictionOf(change.key));
        }
      }
    }
  }

  /** Returns how often a key could not be sent or read here, so that a clear took its place. */
  public long keyClears(String cache) {
    return cache(cache).keyClears();
  }

  @Override
  public Set<String> names() {
    return Collections.unmodifiableSet(caches.keySet());
  }

  @Override
  public void clear(String cache) {
    quietly(
        () -> {
          cache(cache).clear();
          return true;
        });
  }

  @Override
  public boolean evict(String cache, KeyText key) {
    return quietly(() -> cache(cache).evict(key));
  }

  @Override
  public void search(String cache, List<KeyText> keys) {
    quietly(
        () -> {
          cache(cache).search(keys);
          return true;
        });
  }

  private boolean quietly(BooleanSupplier action) {
    applying.set(true);
    try {
      return action.getAsBoolean();
    } finally {
      applying.remove();
    }
  }

  private SharedCache cache(String name) {
    return Objects.requireNonNull(caches.get(name), name);
  }
}
