package io.memberlist.spring.internal.cache;

import io.memberlist.UntrustedText;
import io.memberlist.cluster.internal.eviction.Eviction;
import io.memberlist.cluster.internal.eviction.KeyText;
import io.memberlist.cluster.internal.eviction.LocalCaches;
import io.memberlist.spring.internal.cache.Proxies.Call;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.interceptor.AbstractCacheResolver;
import org.springframework.cache.interceptor.CacheResolver;

/**
 * Notices changes to the shared caches of an application, through proxies of its caches and their
 * managers, and applies the evictions of other members. Thread-safe.
 */
public final class SharedCaches implements LocalCaches {

  /** When a change takes effect in this instance's own cache. */
  public enum Applied {
    AT_ONCE,
    AT_COMMIT
  }

  /** A change of one key or, if that is null, of the whole cache. */
  private record Change(String cache, @Nullable Object key) {}

  private record Proxied(Cache target, Cache proxy) {}

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.cluster");

  private final Map<String, SharedCache> caches = new ConcurrentHashMap<>();
  private final CacheManagers managers = new CacheManagers();
  private final CacheNames listed;
  private final CacheNames excluded;
  private final UnknownKinds unknownKinds = new UnknownKinds(managers);
  private final BiConsumer<Eviction, Applied> others;
  private final List<Consumer<String>> watchers = new ArrayList<>();
  private final Set<String> unsharedRegions = ConcurrentHashMap.newKeySet();
  private final Set<String> warnedOf = ConcurrentHashMap.newKeySet();

  /** What the thread is changing, so that a cache in front of another sends a change once. */
  @SuppressWarnings("ThreadLocalUsage") // Applications in one JVM have separate caches.
  private final ThreadLocal<List<Change>> changing = new ThreadLocal<>();

  /** Set while the thread applies what it has received, which must not be sent back. */
  private final ThreadLocal<Boolean> applying = new ThreadLocal<>();

  /** Shares caches without excluding any. */
  public SharedCaches(Set<String> names, Consumer<Eviction> others) {
    this(names, Set.of(), (eviction, applied) -> others.accept(eviction));
  }

  /**
   * Shares caches, and passes their changes to {@code others}.
   *
   * @param names the items of the application's list; without any, all local caches are shared
   * @param exclude the items that name caches to leave alone, even if they are listed
   */
  public SharedCaches(
      Set<String> names, Set<String> exclude, BiConsumer<Eviction, Applied> others) {
    this.listed = new CacheNames(names);
    this.excluded = new CacheNames(exclude);
    this.others = others;
    listed.words().stream().filter(this::selects).forEach(this::share);
  }

  private SharedCache share(String name) {
    synchronized (watchers) {
      if (!caches.containsKey(name)) {
        caches.put(name, new SharedCache(name, managers, this::isEvicted));
        watchers.forEach(watcher -> watcher.accept(name));
      }
      return cache(name);
    }
  }

  /** Passes on the name of each cache that is shared, now and later. */
  public void watch(Consumer<String> watcher) {
    synchronized (watchers) {
      watchers.add(watcher);
      known().forEach(watcher);
    }
  }

  /** Returns whether the application has no list. */
  public boolean sharesAllLocal() {
    return listed.isEmpty();
  }

  /** Returns whether a local cache of that name is shared, or will be once it exists. */
  public boolean selects(String name) {
    if (excluded.contains(name)) {
      return false;
    }
    return listed.isEmpty()
        ? !name.equals(CacheManagers.LOAD_BALANCER)
        : listed.contains(name) || caches.containsKey(name);
  }

  /** Returns whether the evictions of other members reach a cache, if its name is shared. */
  private boolean isEvicted(Cache store) {
    return listed.isEmpty() ? managers.isLocal(store) : !managers.isSharedStore(store);
  }

  CacheNames listed() {
    return listed;
  }

  CacheNames excluded() {
    return excluded;
  }

  /** Returns the lists. An empty one of exclusions is left out, as earlier releases have none. */
  public Map<String, String> settings() {
    var shared = listed.isEmpty() ? "all local caches" : listed.text();
    return excluded.isEmpty()
        ? Map.of(CacheNames.CACHES, shared)
        : Map.of(CacheNames.CACHES, shared, CacheNames.EXCLUDE, excluded.text());
  }

  UnknownKinds unknownKinds() {
    return unknownKinds;
  }

  CacheManagers managers() {
    return managers;
  }

  void send(Eviction eviction) {
    others.accept(eviction, Applied.AT_ONCE);
  }

  void addRegion(String name, Region region) {
    share(name).regions().add(region);
  }

  void addUnsharedRegion(String name) {
    unsharedRegions.add(name);
  }

  /** Returns whether Hibernate has a local second-level cache, shared or not. */
  public boolean hasRegions() {
    return !unsharedRegions.isEmpty()
        || caches.values().stream().anyMatch(cache -> !cache.regions().isEmpty());
  }

  void removeRegion(String name, Region region) {
    if (caches.containsKey(name)) {
      cache(name).regions().remove(region);
    }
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
    managers.add(manager);
  }

  /** Keeps received evictions from the caches of a manager. */
  public void addSharedStore(CacheManager manager) {
    managers.addSharedStore(manager);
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

  /** Returns the names of all regions, those that managers list, and shared ones in use. */
  List<String> existing() {
    var names = new ArrayList<>(managers.names());
    names.addAll(unsharedRegions);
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

  /**
   * A shared store has a proxy too if its name is shared: an eviction that follows its change keeps
   * the others from reloading the old value from it.
   */
  boolean needsProxy(Cache cache) {
    if (cache instanceof Intercepted) {
      return false;
    }
    var name = cache.getName();
    if (name == null || !selects(name)) {
      return false;
    }
    if (caches.containsKey(name) || isEvicted(Decorators.unwrap(cache))) {
      return true;
    }
    unknownKinds.leftOut(name, cache);
    return false;
  }

  private Cache proxy(String name, Cache cache) {
    var store = Decorators.unwrap(cache);
    share(name).add(store);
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
    return name == null || !caches.containsKey(name)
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
        if (applying.get() != null
            && managers.isSharedStore(Decorators.unwrap((Cache) call.target()))) {
          // A cache with two levels passes a received eviction on to its second.
          return call.method().getReturnType() == boolean.class ? false : null;
        }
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
      var applied =
          Decorators.defers(call.target(), call.name()) ? Applied.AT_COMMIT : Applied.AT_ONCE;
      for (var change : changes) {
        if (!outer.contains(change)) {
          others.accept(cache(change.cache).evictionOf(change.key), applied);
        }
      }
    }
  }

  /** Counts a key of a shared region that cannot be sent. */
  void countKeyClear(String region) {
    cache(region).countKeyClear();
  }

  /** Returns how often a key could not be sent or read here, so that a clear took its place. */
  public long keyClears(String cache) {
    return cache(cache).keyClears();
  }

  /** Returns the names that are shared so far, without asking a manager. */
  public Set<String> known() {
    return Collections.unmodifiableSet(new TreeSet<>(caches.keySet()));
  }

  /** Begins with Hibernate's regions, from which Spring's caches are often filled. */
  @Override
  public Set<String> names() {
    managers.names().forEach(this::isShared);
    var all = known();
    var ordered = new LinkedHashSet<String>();
    all.stream().filter(name -> !cache(name).regions().isEmpty()).forEach(ordered::add);
    ordered.addAll(all);
    return ordered;
  }

  /** Looks at the managers, because they create some caches without a proxy seeing it. */
  private boolean isShared(String name) {
    if (!caches.containsKey(name)
        && selects(name)
        && managers.cachesNamed(name).stream().anyMatch(this::isEvicted)) {
      share(name);
    }
    return caches.containsKey(name);
  }

  @Override
  public boolean accepts(String name) {
    if (isShared(name)) {
      return true;
    }
    if (!excluded.contains(name)
        && !warnedOf.contains(name)
        && mayGoStale(name)
        && warnedOf.add(name)) {
      log.warn(
          "Another instance shares the evictions of cache '{}', but this one ignores them and may"
              + " keep stale entries. List it in memberlist.cache-eviction.caches here too",
          UntrustedText.escape(name));
    }
    return false;
  }

  private boolean mayGoStale(String name) {
    return unsharedRegions.contains(name)
        || !managers.cachesNamed(name).stream().allMatch(managers::isSharedStore);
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
