package io.memberlist.spring.internal.cache;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cache.Cache;
import org.springframework.cache.support.NoOpCache;

/**
 * Warns once about each cache that is left unshared because it is not known to be either local or a
 * shared store such as Redis. Stays silent if the caches to share are listed by name. Thread-safe.
 */
final class UnknownKinds {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.cluster");

  private final CacheManagers managers;
  private final Set<String> examined = ConcurrentHashMap.newKeySet();

  /**
   * Set by {@link #start}. Before that, the managers configured as shared stores may be unknown.
   */
  private volatile boolean started;

  UnknownKinds(CacheManagers managers) {
    this.managers = managers;
  }

  /**
   * Warns of the unknown caches found at the end of startup. Later ones are checked on first use.
   */
  void start(Set<String> unknown) {
    examined.addAll(unknown);
    started = true;
    if (!unknown.isEmpty()) {
      warn(unknown);
    }
  }

  /** Warns once if an unshared cache is of an unknown kind. Runs on every hit of such a cache. */
  void leftOut(String name, Cache cache) {
    if (started && !examined.contains(name) && examined.add(name)) {
      var store = Decorators.unwrap(cache);
      if (!managers.isSharedStore(store) && !(store instanceof NoOpCache)) {
        warn(Set.of(name));
      }
    }
  }

  private static void warn(Set<String> caches) {
    log.warn(textOf(caches));
  }

  /** Stops the startup for unknown caches that keep their entries in this instance. */
  static void refuse(Set<String> caches) {
    if (!caches.isEmpty()) {
      throw new IllegalStateException(textOf(caches));
    }
  }

  private static String textOf(Set<String> caches) {
    return "The caches "
        + caches
        + " are left out of cache eviction, because they are not known to be local. If"
        + " they are, list all caches in memberlist.cache-eviction.caches, except those that"
        + " must never be emptied, such as counters, codes or revoked tokens. If not, name"
        + " their manager in memberlist.cache-eviction.shared-store-managers. To leave them"
        + " out, name them in memberlist.cache-eviction.exclude";
  }
}
