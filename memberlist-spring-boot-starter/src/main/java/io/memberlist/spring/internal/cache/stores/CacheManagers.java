package io.memberlist.spring.internal.cache.stores;

import io.memberlist.spring.internal.cache.proxies.Intercepted;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.scope.ScopedObject;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;

/**
 * Knows the application's cache managers, and which of their caches are local. Only {@link #ask}
 * makes a manager create a cache. Thread-safe.
 */
public final class CacheManagers {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.cluster");

  /**
   * The name of Spring Cloud LoadBalancer's cache, which holds this instance's own view of other
   * services.
   */
  private static final String LOAD_BALANCER = "CachingServiceInstanceListSupplierCache";

  /** The name for which a manager is asked to show the class of its caches. */
  static final String PROBE = "memberlist-probe";

  /** Stands for the bean names of all managers. */
  public static final String ALL = "";

  /** All managers, held weakly because a scoped manager ends with its request or session. */
  private final WeakSet<CacheManager> all = new WeakSet<>();

  private final Map<CacheManager, String> beanNames =
      Collections.synchronizedMap(new WeakHashMap<>());

  private final List<CacheManager> ofSharedStores = new CopyOnWriteArrayList<>();
  private final Set<Class<?>> logged = ConcurrentHashMap.newKeySet();

  private final List<CacheManager> declaredLocal = new CopyOnWriteArrayList<>();

  /** What those managers have returned, by name. Each call may return a new object. */
  private final Map<String, Set<Kind>> declaredKinds = new ConcurrentHashMap<>();

  private record Kind(Class<?> cache, @Nullable Class<?> store) {

    static Kind of(Cache cache) {
      var store = Stores.nativeOf(cache);
      return new Kind(cache.getClass(), store == null ? null : store.getClass());
    }
  }

  /** Returns whether a name is that of a cache which no application has asked for. */
  public static boolean isInternal(String cache) {
    return cache.equals(LOAD_BALANCER) || cache.contains(PROBE); // A manager may add to a name.
  }

  public void add(CacheManager manager) {
    // Skip scoped proxies, which work only within their scope. Their targets are added separately.
    if (!(manager instanceof ScopedObject)) {
      all.add(unwrap(manager));
    }
  }

  public void add(CacheManager manager, String beanName) {
    add(manager);
    beanNames.put(manager, beanName);
  }

  /** Marks all caches of a manager as shared stores, whatever their class. */
  public void addSharedStore(CacheManager manager) {
    ofSharedStores.add(unwrap(manager));
  }

  /** Marks all caches of a manager as local, whatever their class. Call it before their use. */
  public void addLocal(CacheManager manager) {
    declaredLocal.add(unwrap(manager));
  }

  /** Asks a manager for a cache, which it may create. */
  public @Nullable Cache ask(CacheManager manager, String name) {
    var cache = manager.getCache(name);
    if (cache != null && !declaredLocal.isEmpty() && declaredLocal.contains(manager)) {
      declaredKinds
          .computeIfAbsent(Objects.toString(cache.getName()), _ -> ConcurrentHashMap.newKeySet())
          .add(Kind.of(Decorators.unwrap(cache)));
    }
    return cache;
  }

  /** Forgets a cache that has been removed. */
  public void forget(String name) {
    declaredKinds.remove(name);
  }

  /** Returns a manager's bean name, or null if it is no bean. */
  @Nullable String beanNameOf(CacheManager manager) {
    return beanNames.get(unwrap(manager));
  }

  public boolean isOfSharedStore(CacheManager manager) {
    return ofSharedStores.contains(unwrap(manager));
  }

  boolean isDeclared(CacheManager manager) {
    return isOfSharedStore(manager) || declaredLocal.contains(unwrap(manager));
  }

  static CacheManager unwrap(CacheManager manager) {
    return manager instanceof Intercepted proxy ? (CacheManager) proxy.getWrappedObject() : manager;
  }

  public List<CacheManager> all() {
    return all.toList();
  }

  /**
   * Returns the cache names that the managers list, except the {@linkplain #isInternal internal}
   * ones.
   */
  public Set<String> names() {
    return namesOf(ALL);
  }

  /** Like {@link #names}, for the manager with that bean name. */
  public Set<String> namesOf(String beanName) {
    var names = new TreeSet<String>();
    for (var manager : all()) {
      try {
        if (beanName.equals(ALL) || beanName.equals(beanNames.get(manager))) {
          names.addAll(manager.getCacheNames());
        }
      } catch (RuntimeException _) {
        // Skip this manager. Its failure is logged when cachesNamed asks it for a cache.
      }
    }
    names.removeIf(CacheManagers::isInternal);
    return names;
  }

  /** Returns the caches that are listed under a name, without their decorators. */
  public List<Cache> cachesNamed(String name) {
    return cachesNamed(name, all());
  }

  List<Cache> cachesNamed(String name, List<CacheManager> managers) {
    var listed = new ArrayList<Cache>();
    for (var manager : managers) {
      try {
        var cache = manager.getCacheNames().contains(name) ? ask(manager, name) : null;
        if (cache != null) {
          listed.add(Decorators.unwrap(cache));
        }
      } catch (RuntimeException e) {
        if (logged.add(manager.getClass())) {
          log.warn("Could not ask {} for cache '{}'", manager.getClass().getName(), name, e);
        }
      }
    }
    return listed;
  }

  /** Returns whether an unwrapped cache is known to hold the same entries for all instances. */
  public boolean isSharedStore(Cache cache) {
    if (Stores.isShared(cache)) {
      return true;
    }
    // A remote store's manager may return a new cache object for each call, so a non-local cache of
    // the same name and kind also matches.
    return !ofSharedStores.isEmpty()
        && cachesNamed(cache.getName(), ofSharedStores).stream()
            .anyMatch(each ->
                each == cache || (Kind.of(each).equals(Kind.of(cache)) && !Stores.isLocal(each)));
  }

  /**
   * Returns whether the given unwrapped cache is known or declared to keep its entries in this
   * instance only.
   */
  public boolean isLocal(Cache cache) {
    return (Stores.isLocal(cache) || isDeclaredLocal(cache)) && !isSharedStore(cache);
  }

  private boolean isDeclaredLocal(Cache cache) {
    var kinds = declaredKinds.get(Objects.toString(cache.getName()));
    return kinds != null && kinds.contains(Kind.of(cache));
  }
}
