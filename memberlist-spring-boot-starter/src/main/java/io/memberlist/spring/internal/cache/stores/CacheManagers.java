package io.memberlist.spring.internal.cache.stores;

import io.memberlist.spring.internal.cache.proxies.Intercepted;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.scope.ScopedObject;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;

/** Queries the application's cache managers without making them create a cache. Thread-safe. */
public final class CacheManagers {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.cluster");

  /**
   * The name of Spring Cloud LoadBalancer's cache, which holds this instance's own view of other
   * services.
   */
  public static final String LOAD_BALANCER = "CachingServiceInstanceListSupplierCache";

  /** Stands for the bean names of all managers. */
  public static final String ALL = "";

  /** All managers, held weakly because a scoped manager ends with its request or session. */
  private final Set<CacheManager> all =
      Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

  private final Map<CacheManager, String> beanNames =
      Collections.synchronizedMap(new WeakHashMap<>());

  private final List<CacheManager> ofSharedStores = new CopyOnWriteArrayList<>();
  private final Set<Class<?>> logged = ConcurrentHashMap.newKeySet();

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

  public boolean isOfSharedStore(CacheManager manager) {
    return ofSharedStores.contains(unwrap(manager));
  }

  private static CacheManager unwrap(CacheManager manager) {
    return manager instanceof Intercepted proxy ? (CacheManager) proxy.getWrappedObject() : manager;
  }

  public List<CacheManager> all() {
    return List.copyOf(all);
  }

  /** Returns the cache names that the managers list, except {@link #LOAD_BALANCER}. */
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
    names.remove(LOAD_BALANCER);
    return names;
  }

  /** Returns the caches that are listed under a name, without their decorators. */
  public List<Cache> cachesNamed(String name) {
    return cachesNamed(name, all());
  }

  private List<Cache> cachesNamed(String name, List<CacheManager> managers) {
    var listed = new ArrayList<Cache>();
    for (var manager : managers) {
      try {
        var cache = manager.getCacheNames().contains(name) ? manager.getCache(name) : null;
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
    // the same name and class also matches.
    return !ofSharedStores.isEmpty()
        && cachesNamed(cache.getName(), ofSharedStores).stream()
            .anyMatch(each ->
                each == cache || (each.getClass() == cache.getClass() && !Stores.isLocal(each)));
  }

  /**
   * Returns whether the given unwrapped cache is known to keep its entries in this instance only.
   */
  public boolean isLocal(Cache cache) {
    return Stores.isLocal(cache) && !isSharedStore(cache);
  }
}
