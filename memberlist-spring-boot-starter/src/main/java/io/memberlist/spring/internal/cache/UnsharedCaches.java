package io.memberlist.spring.internal.cache;

import io.memberlist.spring.internal.cache.hibernate.SecondLevel;
import io.memberlist.spring.internal.cache.shared.AnnotatedCaches;
import io.memberlist.spring.internal.cache.shared.CacheNames;
import io.memberlist.spring.internal.cache.shared.SharedCaches;
import io.memberlist.spring.internal.cache.stores.CacheManagers;
import io.memberlist.spring.internal.cache.stores.Stores;
import io.memberlist.spring.internal.config.PropertyBinder;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.cache.CacheManager;
import org.springframework.cache.support.NoOpCacheManager;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;

/** Reports the caches whose evictions are not sent to other members. Creates no beans or caches. */
public final class UnsharedCaches {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.cluster");

  private UnsharedCaches() {}

  /**
   * Returns the local caches that are neither shared nor excluded, including Hibernate's. Works
   * even if cache eviction is off.
   */
  public static List<String> in(ConfigurableListableBeanFactory beans) {
    var managers = new CacheManagers();
    singletons(beans, CacheManager.class).forEach(managers::add);
    var names = new TreeSet<>(managers.names());
    names.removeIf(name -> managers.cachesNamed(name).stream().noneMatch(managers::isLocal));
    if (!managers.all().isEmpty() && managers.all().stream().allMatch(Stores::createsLocalCaches)) {
      names.addAll(AnnotatedCaches.names(beans));
    }
    for (var evictions : singletons(beans, CacheEvictions.class)) {
      names.removeIf(evictions::selects);
    }
    var excluded = excludedIn(beans);
    names.removeIf(excluded::contains);
    var result = new ArrayList<String>();
    for (var unit : SecondLevel.unshared(beans, excluded)) {
      if (unit.local()) {
        names.removeAll(unit.regions());
        result.add("Hibernate's second-level cache of '" + unit.bean() + "'");
      }
    }
    result.addAll(0, names);
    return result;
  }

  private static CacheNames excludedIn(ConfigurableListableBeanFactory beans) {
    var name = ConfigurableApplicationContext.ENVIRONMENT_BEAN_NAME;
    return new CacheNames(
        beans.getSingleton(name) instanceof Environment environment
            ? PropertyBinder.of(beans, environment)
                .bind(CacheNames.EXCLUDE, Bindable.listOf(String.class))
                .orElseGet(List::of)
            : List.of());
  }

  private static <T> List<T> singletons(ConfigurableListableBeanFactory beans, Class<T> type) {
    return List.of(beans.getBeanNamesForType(type, false, false)).stream()
        .filter(beans::containsSingleton)
        .map(name -> beans.getBean(name, type))
        .toList();
  }

  /**
   * Logs each second-level cache that is not shared, or throws if the settings say it is.
   *
   * @param sharedStores the names of the beans whose store is declared to be shared
   */
  static void logSecondLevel(
      SharedCaches caches, List<String> sharedStores, ConfigurableListableBeanFactory beans) {
    for (var unit : SecondLevel.unshared(beans, caches.excluded())) {
      if (unit.local()) {
        var text =
            "Hibernate's second-level cache of '%s' is not shared, so other instances keep old"
                + " entities and query results, and may write them back. %s Its regions: %s";
        if (unit.regions().stream().anyMatch(caches::selects)) {
          var remedy =
              "Create that factory with Spring's LocalContainerEntityManagerFactoryBean, let no"
                  + " BeanPostProcessor depend on it, and build no native image. Or name its regions"
                  + " in memberlist.cache-eviction.exclude.";
          throw new IllegalStateException(text.formatted(unit.bean(), remedy, unit.regions()));
        }
        var remedy = "To share it, add one of its regions to memberlist.cache-eviction.caches.";
        log.warn(text.formatted(unit.bean(), remedy, unit.regions()));
      } else if (!sharedStores.contains(unit.bean())) {
        var text =
            ("Hibernate's second-level cache of '%1$s' is left out of cache eviction, because it is"
                    + " neither Ehcache nor Caffeine behind JCache. If it is local, it goes stale, so"
                    + " use one of those. If all instances use one store, name '%1$s' in"
                    + " memberlist.cache-eviction.shared-store-managers. To leave it out, name its"
                    + " regions in memberlist.cache-eviction.exclude: %2$s")
                .formatted(unit.bean(), unit.regions());
        if (unit.regions().stream().anyMatch(caches::selects)) {
          throw new IllegalStateException(text);
        }
        log.info(text);
      }
    }
  }

  /** Throws if a cache is left out although it may go stale, now or when it is created later. */
  static void refuseUnknownKinds(SharedCaches caches) {
    if (caches.sharesAllLocal()) {
      caches.unknownKinds().start(leftOut(caches));
    }
  }

  private static Set<String> leftOut(SharedCaches caches) {
    var names = caches.managers().names();
    names.removeIf(name -> !caches.selects(name) || caches.isShared(name));
    return names;
  }

  /** Logs which caches are shared and, if no cache names are configured, which are left out. */
  static void logLeftOut(SharedCaches caches) {
    var managers = caches.managers();
    if (!caches.hasRegions()
        && !managers.all().isEmpty()
        && managers.all().stream().allMatch(NoOpCacheManager.class::isInstance)) {
      log.info("Caching is switched off, as by spring.cache.type=none, so no cache is shared");
      return;
    }
    var risk =
        "A shared cache may be emptied at any time, so caches of counters, codes or revoked tokens"
            + " must be named in "
            + CacheNames.EXCLUDE
            + (caches.excluded().isEmpty() ? "" : ". Excluded: " + caches.excluded().words());
    if (!caches.sharesAllLocal()) {
      log.info("Sharing the evictions of the caches {}. {}", caches.names(), risk);
      return;
    }
    var leftOut = leftOut(caches);
    log.info(
        "Sharing the evictions of all local caches{}{}. {}",
        caches.names().isEmpty() ? ", each from its first use" : ", so far " + caches.names(),
        leftOut.isEmpty() ? "" : ". Left out, because they keep no entries here: " + leftOut,
        risk);
  }
}
