package io.memberlist.spring.internal.cache.stores;

import io.memberlist.spring.internal.cache.proxies.Intercepted;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.support.NoOpCache;

/**
 * Refuses a cache that is known neither to be local nor to be a shared store such as Redis. Left
 * out, the first would go stale; shared, the second would be emptied for all. Thread-safe.
 */
public final class UnknownKinds {

  /** A refusal, which the declaration of a manager or a name that was asked for can still lift. */
  public static final class RefusedException extends IllegalStateException {
    private static final long serialVersionUID = 1;

    private final transient Collection<String> caches;

    private RefusedException(Collection<String> caches) {
      super(
          "Cache eviction cannot tell whether the caches "
              + caches
              + " are local. If they are, list all caches in memberlist.cache-eviction.caches,"
              + " except those that must never be emptied, such as counters, codes or revoked"
              + " tokens. If all instances use one store, name their manager in"
              + " memberlist.cache-eviction.shared-store-managers. To leave them out, name them in"
              + " memberlist.cache-eviction.exclude");
      this.caches = caches;
    }
  }

  private final CacheManagers managers;
  private final Set<String> accepted = ConcurrentHashMap.newKeySet();

  /** False while the managers that are configured as shared stores may be unknown. */
  private volatile boolean started;

  public UnknownKinds(CacheManagers managers) {
    this.managers = managers;
  }

  /** Checks the caches that are not shared at the end of startup. */
  public void start(Collection<String> leftOut) {
    var unknown =
        leftOut.stream()
            .filter(name -> managers.cachesNamed(name).stream().anyMatch(this::isUnknown))
            .toList();
    if (!unknown.isEmpty()) {
      throw new RefusedException(unknown);
    }
    started = true;
  }

  /** Checks a cache that is not shared. Runs on every hit of such a cache. */
  public void leftOut(String name, Cache cache) {
    if (started && !accepted.contains(name)) {
      if (isUnknown(Decorators.unwrap(cache))) {
        throw new RefusedException(List.of(name));
      }
      accepted.add(name);
    }
  }

  public void accept(RefusedException refusal) {
    accepted.addAll(refusal.caches);
  }

  /**
   * Asks a manager of the application's own class for caches, so that one which it creates on
   * demand is refused by {@link #start} instead of at a request.
   */
  public void probe(CacheManager manager, Supplier<Stream<String>> names) {
    var type =
        manager instanceof Intercepted proxy
            ? proxy.getWrappedObject().getClass()
            : manager.getClass();
    try {
      if (!type.getName().startsWith("org.springframework.")
          && !managers.isOfSharedStore(manager)) {
        names.get().forEach(manager::getCache);
      }
    } catch (RuntimeException _) {
      // It needs a request or a tenant.
    }
  }

  /** A mock of one of Spring's types has no store. */
  private boolean isUnknown(Cache cache) {
    var store = Stores.nativeOf(cache);
    boolean mock = store == null && cache.getClass().getName().startsWith("org.springframework.");
    return !managers.isSharedStore(cache) && !(store instanceof NoOpCache) && !mock;
  }
}
