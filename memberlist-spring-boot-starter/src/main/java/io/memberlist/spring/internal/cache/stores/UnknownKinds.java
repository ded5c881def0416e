package io.memberlist.spring.internal.cache.stores;

import static io.memberlist.spring.internal.cache.stores.CacheManagers.PROBE;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.support.NoOpCache;
import org.springframework.util.ClassUtils;

/**
 * Refuses a cache that is known neither to be local nor to be a shared store such as Redis. Left
 * out, the first would go stale; shared, the second would be emptied for all. Thread-safe.
 */
public final class UnknownKinds {

  /** A refusal, which the declaration of a manager or a name that was asked for can still lift. */
  public static final class RefusedException extends IllegalStateException {
    private static final long serialVersionUID = 1;

    private final transient Collection<String> caches;
    private final Class<?> type;
    private final @Nullable String manager;

    private RefusedException(Collection<String> caches, Class<?> type, @Nullable String manager) {
      super(
          """
          Cache eviction cannot tell whether the caches %sare local, because it does not know their \
          class %s. If they are, name %s in memberlist.cache-eviction.local-managers. Do not if \
          that class is a decorator which needs a tenant or a request, because evictions arrive \
          without one. If all instances use one store, name it in \
          memberlist.cache-eviction.shared-store-managers. To leave the caches out, name them in \
          memberlist.cache-eviction.exclude\
          """
              .formatted(
                  caches.isEmpty() ? "of a manager " : caches + " ",
                  type.getName(),
                  manager == null ? "their manager's bean" : "their manager '" + manager + "'"));
      this.caches = caches;
      this.type = type;
      this.manager = manager;
    }
  }

  private final CacheManagers managers;
  private final Set<String> accepted = ConcurrentHashMap.newKeySet();

  /** False while the managers that are configured as shared stores may be unknown. */
  private volatile boolean started;

  public UnknownKinds(CacheManagers managers) {
    this.managers = managers;
  }

  /** Checks the caches that the managers list and that are not shared, once all beans exist. */
  public void start(Collection<String> leftOut) {
    for (var manager : managers.all()) {
      var unknown = new TreeMap<String, Cache>();
      for (var name : leftOut) {
        managers.cachesNamed(name, List.of(manager)).stream()
            .filter(this::isUnknown)
            .forEach(cache -> unknown.put(name, cache));
      }
      if (!unknown.isEmpty()) {
        var type = unknown.firstEntry().getValue().getClass();
        throw new RefusedException(unknown.keySet(), type, managers.beanNameOf(manager));
      }
    }
    started = true;
  }

  /** Checks a cache that is not shared. Runs on every hit of such a cache. */
  public void leftOut(String name, Cache cache) {
    if (started && !accepted.contains(name)) {
      var store = Decorators.unwrap(cache);
      if (isUnknown(store)) {
        throw new RefusedException(List.of(name), store.getClass(), null);
      }
      accepted.add(name);
    }
  }

  public void accept(RefusedException refusal) {
    accepted.addAll(refusal.caches);
  }

  /** Returns the refusal with the name of the manager that was asked, unless it has one. */
  public RefusedException naming(CacheManager asked, RefusedException refusal) {
    return refusal.manager != null
        ? refusal
        : new RefusedException(refusal.caches, refusal.type, managers.beanNameOf(asked));
  }

  /**
   * Refuses a manager of an unknown class that has no cache yet, if the first would be refused. It
   * asks for one, and removes that again from the managers that allow it.
   */
  public void probe(CacheManager manager) {
    var type = ClassUtils.getUserClass(CacheManagers.unwrap(manager));
    if (type.getName().startsWith("org.springframework.")
        || Stores.isOfDataGrid(type)
        || managers.isDeclared(manager)) {
      return;
    }
    Cache cache;
    try {
      cache = manager.getCacheNames().isEmpty() ? manager.getCache(PROBE) : null;
    } catch (RuntimeException _) {
      return; // It needs a request or a tenant, or knows the names of its caches.
    }
    if (cache != null) {
      var store = Decorators.unwrap(cache);
      boolean isShareable =
          managers.isLocal(store)
              || managers.cachesNamed(PROBE).stream().anyMatch(managers::isLocal);
      if (!isShareable && isUnknown(store)) {
        throw new RefusedException(List.of(), store.getClass(), managers.beanNameOf(manager));
      }
      managers.all().forEach(each -> Stores.removeIfPossible(each, PROBE));
    }
  }

  /** A mock of one of Spring's types has no store. */
  private boolean isUnknown(Cache cache) {
    var store = Stores.nativeOf(cache);
    boolean mock = store == null && cache.getClass().getName().startsWith("org.springframework.");
    return !managers.isSharedStore(cache) && !(store instanceof NoOpCache) && !mock;
  }
}
