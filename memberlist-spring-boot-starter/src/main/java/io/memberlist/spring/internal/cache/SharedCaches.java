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
 * Detects changes to the shared caches of an application, through proxies of its caches and their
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

  /**
   * The thread's changes in progress, so that a cache wrapping another sends each change only once.
   */
  @SuppressWarnings("ThreadLocalUsage") // Not static: applications in one JVM have separate caches.
  private final ThreadLocal<List<Change>> changing = new ThreadLocal<>();

  /** Set while the thread applies a received eviction, so that it is not sent back. */
  private final ThreadLocal<Boolean> applying = new ThreadLocal<>();

  /** Shares caches without excluding any. */
  public SharedCaches(Set<String> names, Consumer<Eviction> others) {
    this(names, Set.of(), (eviction, applied) -> others.accept(eviction));
  }

  /**
   * Shares caches, and passes their evictions to {@code others}.
   *
   * @param names the caches to share; if empty, all local caches
   * @param exclude the caches never to share, even if they are in {@code names}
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

  /** Calls the watcher with the name of each current and future shared cache. */
  public void watch(Consumer<String> watcher) {
    synchronized (watchers) {
      watchers.add(watcher);
      known().forEach(watcher);
    }
  }

  /** Returns whether no cache names are configured, so that local caches are shared by default. */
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

  /** Returns whether received evictions apply to this cache, provided that its name is shared. */
  private boolean isEvicted(Cache store) {
    return listed.isEmpty() ? managers.isLocal(store) : !managers.isSharedStore(store);
  }

  CacheNames listed() {
    return listed;
  }

  CacheNames excluded() {
    return excluded;
  }

  /**
   * Returns the settings to compare across instances. An empty exclusion list is omitted, because
   * 3e6c22ad omits it, and its instances would appear to differ.
   */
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

  /**
   * Returns whether {@link SharedRegionFactory} has registered a Hibernate region, shared or not.
   */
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

  /** Registers a manager, so that received evictions apply to its caches. */
  public void add(CacheManager manager) {
    managers.add(manager);
  }

  /** Marks a manager's caches as shared stores, to which received evictions do not apply. */
  public void addSharedStore(CacheManager manager) {
    managers.addSharedStore(manager);
  }

  void addManagerOf(CacheResolver resolver) {
    if (resolver instanceof AbstractCacheResolver managed) {
      try {
        add(managed.getCacheManager());
      } catch (IllegalStateException e) {
        // The resolver has no manager. Its caches are registered when it returns them.
      }
    }
  }

  /**
   * Returns the names of the caches that managers list, the shared caches seen in use, and the
   * registered Hibernate regions.
   */
  List<String> existing() {
    var names = new ArrayList<>(managers.names());
    names.addAll(unsharedRegions);
    caches.keySet().stream().filter(name -> cache(name).wasSeen()).forEach(names::add);
    return names;
  }

  /**
   * Returns a function that wraps shared caches in proxies, reusing the latest proxy for each name.
   */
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
   * Returns whether a cache still needs a proxy. A store such as Redis needs one too if its cache
   * name is shared. Other members may refill their local caches from that store, so they must also
   * evict after it has changed.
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
      // Besides this manager's caches, clear the shared ones that do not exist here yet, because
      // other members may have them.
      var own = ((CacheManager) call.target()).getCacheNames();
      var existing = existing();
      names().stream()
          .filter(name -> own.contains(name) || !existing.contains(name))
          .forEach(resetBefore::add);
      // Include the names from earlier resets, which the manager may no longer list.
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
          // A two-level cache is forwarding a received eviction to its shared store. Skip it.
          return call.method().getReturnType() == boolean.class ? false : null;
        }
        // The effect of a subclass's overload is unknown, so it is sent as a clear.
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

  /**
   * Runs the call and, unless it applies a received eviction, sends the evictions. They are sent
   * even if the call fails, because the source of the cached data has still changed.
   */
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

  /** Counts a clear that is sent because a Hibernate key could not be encoded. */
  void countKeyClear(String region) {
    cache(region).countKeyClear();
  }

  /**
   * Returns how often a key could not be encoded or evicted here, so that the cache was cleared
   * instead.
   */
  public long keyClears(String cache) {
    return cache(cache).keyClears();
  }

  /** Returns the names that are shared so far, without asking a manager. */
  public Set<String> known() {
    return Collections.unmodifiableSet(new TreeSet<>(caches.keySet()));
  }

  /**
   * Returns the names of the shared caches. Hibernate's regions come first so that they are cleared
   * first, because Spring's caches are often filled from them.
   */
  @Override
  public Set<String> names() {
    managers.names().forEach(this::isShared);
    var all = known();
    var ordered = new LinkedHashSet<String>();
    all.stream().filter(name -> !cache(name).regions().isEmpty()).forEach(ordered::add);
    ordered.addAll(all);
    return ordered;
  }

  /**
   * Returns whether the cache of that name is shared. First shares it if it qualifies, because a
   * manager may have created it without any proxy noticing.
   */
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
