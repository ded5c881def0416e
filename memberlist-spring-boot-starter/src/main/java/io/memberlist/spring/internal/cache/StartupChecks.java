package io.memberlist.spring.internal.cache;

import io.memberlist.spring.internal.cache.hibernate.SecondLevel;
import io.memberlist.spring.internal.cache.shared.CacheNames;
import io.memberlist.spring.internal.cache.shared.SharedCaches;
import io.memberlist.spring.internal.transaction.CommitRepeats;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.cache.support.NoOpCacheManager;

/** Refuses the setups whose caches would go stale in silence, and logs what is shared. */
final class StartupChecks {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.cluster");

  private final SharedCaches caches;
  private final ConfigurableListableBeanFactory beans;

  /** Creates the checks, once all singletons exist. */
  StartupChecks(SharedCaches caches, ConfigurableListableBeanFactory beans) {
    this.caches = caches;
    this.beans = beans;
  }

  /** Returns whether there are caches and a way to the other members, and logs why not. */
  boolean canShare(boolean hasAspect, boolean hasManager, boolean hasPublisher) {
    if (!hasAspect && !hasManager && !caches.hasRegions()) {
      log.warn(
          "memberlist.cache-eviction.enabled is true, but there is no CacheManager. Only Spring's"
              + " caches and Hibernate's second-level cache are shared, not those that the"
              + " application builds by itself: add @EnableCaching and spring-boot-starter-cache");
      return false;
    }
    if (!hasPublisher) {
      log.warn(
          "memberlist.cache-eviction.enabled is true, but evictions cannot reach other members"
              + " without cluster events: set memberlist.cluster-events.enabled=true");
      return false;
    }
    if (!hasAspect && hasManager) {
      log.info(
          "@CacheEvict has no effect without @EnableCaching; only evictions made through the Cache"
              + " API are sent to other members");
    }
    return true;
  }

  /** Throws if a cache is left out although it may go stale, now or when it is created later. */
  void refuseUnknownKinds() {
    if (caches.sharesAllLocal()) {
      caches.unknownKinds().start(leftOut());
    }
  }

  /** Makes the checks that need the annotated caches to exist. */
  void finish() {
    CommitRepeats.requireManager(beans);
    CacheNames.check(caches, beans);
    logLeftOut();
  }

  /**
   * Logs each second-level cache that is not shared, or throws if the settings say it is.
   *
   * @param sharedStores the names of the beans whose store is declared to be shared
   */
  void checkSecondLevel(List<String> sharedStores) {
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

  private Set<String> leftOut() {
    var names = caches.managers().names();
    names.removeIf(name -> !caches.selects(name) || caches.isShared(name));
    return names;
  }

  /** Logs which caches are shared and, if no cache names are configured, which are left out. */
  private void logLeftOut() {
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
    var leftOut = leftOut();
    log.info(
        "Sharing the evictions of all local caches{}{}. {}",
        caches.names().isEmpty() ? ", each from its first use" : ", so far " + caches.names(),
        leftOut.isEmpty() ? "" : ". Left out, because they keep no entries here: " + leftOut,
        risk);
  }
}
