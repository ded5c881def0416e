package io.memberlist.spring.internal.advice;

import jakarta.persistence.EntityManagerFactory;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import javax.cache.Caching;
import javax.cache.spi.CachingProvider;
import org.hibernate.cache.spi.DomainDataRegion;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.cache.CacheManager;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.util.ClassUtils;

/**
 * Finds the caches that are known to be in this instance's memory: maps, Caffeine and Ehcache. Code
 * that needs an optional library is in a nested class of its own.
 */
final class LocalCaches {

  private static final boolean CAFFEINE = has("com.github.benmanes.caffeine.cache.Cache");
  private static final boolean JCACHE = has("javax.cache.Cache");

  private LocalCaches() {}

  private static boolean has(String type) {
    return ClassUtils.isPresent(type, LocalCaches.class.getClassLoader());
  }

  static Set<String> names(ConfigurableListableBeanFactory beans, OwnMethods methods) {
    var names = new TreeSet<String>();
    var managers = existing(beans, CacheManager.class);
    for (var manager : managers) {
      for (var name : manager.getCacheNames()) {
        var cache = manager.getCache(name);
        if (cache != null && isLocal(cache.getNativeCache())) {
          names.add(name);
        }
      }
    }
    if (!managers.isEmpty() && managers.stream().allMatch(LocalCaches::createsLocalCaches)) {
      names.addAll(methods.cacheNames());
    }
    if (JCACHE && has("org.hibernate.SessionFactory")) {
      Hibernate.addRegions(beans, names);
    }
    return names;
  }

  /** Leaves out beans that a library keeps for itself, as Spring Cloud's load balancer does. */
  private static <T> List<T> existing(ConfigurableListableBeanFactory beans, Class<T> type) {
    return Stream.of(beans.getBeanNamesForType(type, false, false))
        .filter(beans::containsSingleton)
        .filter(
            name ->
                !beans.containsBeanDefinition(name)
                    || beans.getBeanDefinition(name).isAutowireCandidate())
        .map(name -> beans.getBean(name, type))
        .toList();
  }

  /** The maps of Redisson and Hazelcast are concurrent maps too, so the class has to be exact. */
  private static boolean isLocal(Object store) {
    return store instanceof ConcurrentHashMap
        || (CAFFEINE && Caffeine.isCache(store))
        || (JCACHE && JCache.isLocalCache(store));
  }

  private static boolean createsLocalCaches(CacheManager manager) {
    return manager instanceof ConcurrentMapCacheManager
        || (CAFFEINE
            && has("org.springframework.cache.caffeine.CaffeineCacheManager")
            && Caffeine.isManager(manager));
  }

  private static final class Caffeine {

    static boolean isCache(Object store) {
      return store instanceof com.github.benmanes.caffeine.cache.Cache;
    }

    static boolean isManager(Object manager) {
      return manager instanceof CaffeineCacheManager;
    }
  }

  private static final class JCache {

    /** The names by which configuration selects these providers. */
    private static final Set<String> LOCAL_PROVIDERS =
        Set.of(
            "org.ehcache.jsr107.EhcacheCachingProvider",
            "com.github.benmanes.caffeine.jcache.spi.CaffeineCachingProvider");

    static boolean isLocalCache(Object store) {
      return store instanceof javax.cache.Cache<?, ?> cache
          && isLocal(cache.getCacheManager().getCachingProvider());
    }

    static boolean isLocal(CachingProvider provider) {
      return LOCAL_PROVIDERS.contains(provider.getClass().getName());
    }

    /** Follows the order in which Hibernate's JCache module chooses its provider. */
    static boolean isLocalFor(Map<String, Object> hibernate) {
      if (hibernate.get("hibernate.cache.region.factory_class") instanceof String factory
          && !factory.toLowerCase(Locale.ROOT).contains("jcache")) {
        return false;
      }
      if (hibernate.get("hibernate.javax.cache.cache_manager")
          instanceof javax.cache.CacheManager manager) {
        return isLocal(manager.getCachingProvider());
      }
      if (hibernate.get("hibernate.javax.cache.provider") instanceof String provider) {
        return LOCAL_PROVIDERS.contains(provider.strip());
      }
      var providers = Caching.getCachingProviders().iterator();
      return providers.hasNext() && isLocal(providers.next());
    }
  }

  private static final class Hibernate {

    static void addRegions(ConfigurableListableBeanFactory beans, Set<String> names) {
      for (var factory : existing(beans, EntityManagerFactory.class)) {
        var cache = factory.unwrap(SessionFactoryImplementor.class).getCache();
        var regions = cache.getCacheRegionNames();
        // Without a second-level cache, some versions have null for the names.
        if (regions != null && !regions.isEmpty() && JCache.isLocalFor(factory.getProperties())) {
          regions.stream()
              .filter(name -> cache.getRegion(name) instanceof DomainDataRegion)
              .forEach(names::add);
        }
      }
    }
  }
}
