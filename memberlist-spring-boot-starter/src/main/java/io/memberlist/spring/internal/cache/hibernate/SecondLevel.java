package io.memberlist.spring.internal.cache.hibernate;

import io.memberlist.cluster.internal.eviction.Eviction;
import io.memberlist.spring.internal.cache.shared.CacheNames;
import io.memberlist.spring.internal.cache.shared.SharedCaches;
import io.memberlist.spring.internal.cache.stores.JCaches;
import io.memberlist.spring.internal.cache.stores.Stores;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.PersistenceException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.hibernate.boot.registry.BootstrapServiceRegistryBuilder;
import org.hibernate.boot.registry.selector.spi.StrategySelectionException;
import org.hibernate.boot.registry.selector.spi.StrategySelector;
import org.hibernate.cache.spi.RegionFactory;
import org.hibernate.cfg.Environment;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.PropertyAccessorFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.NativeDetector;
import org.springframework.util.ClassUtils;

/** Finds Hibernate's second-level caches, and shares the local ones. Works without Hibernate. */
public final class SecondLevel {

  /**
   * A persistence unit's second-level cache whose evictions are not sent to other members.
   *
   * @param local whether it is known to keep its entries in this instance only
   */
  public record Unshared(String bean, Set<String> regions, boolean local) {}

  private static final boolean PRESENT =
      ClassUtils.isPresent(
          "org.hibernate.cache.spi.DomainDataRegion", SecondLevel.class.getClassLoader());

  private SecondLevel() {}

  /**
   * Puts a {@link SharedRegionFactory} into the settings of a bean that is about to start Hibernate
   * with a local cache.
   *
   * @param atOnce sends an eviction without waiting for a transaction
   */
  public static void prepare(Object bean, SharedCaches caches, Consumer<Eviction> atOnce) {
    if (PRESENT && bean instanceof FactoryBean<?> factory && !NativeDetector.inNativeImage()) {
      Hibernate.prepare(factory, caches, atOnce);
    }
  }

  /**
   * Returns the unshared second-level caches, without excluded regions and known shared stores.
   * Blocks while Hibernate starts in the background.
   */
  public static List<Unshared> unshared(
      ConfigurableListableBeanFactory beans, CacheNames excluded) {
    if (!PRESENT) {
      return List.of();
    }
    var units = Hibernate.unshared(beans);
    units.forEach(unit -> unit.regions.removeIf(excluded::contains));
    return units.stream().filter(unit -> !unit.regions.isEmpty()).toList();
  }

  /** Returns the names of the caches behind all regions, with the prefix that they may have. */
  public static Set<String> regions(ConfigurableListableBeanFactory beans) {
    return PRESENT ? Hibernate.regions(beans) : Set.of();
  }

  /** Returns whether the bean of that name is an {@code EntityManagerFactory}. */
  public static boolean isFactory(BeanFactory beans, String name) {
    return PRESENT
        && beans.containsBean(name)
        && beans.isTypeMatch(name, EntityManagerFactory.class);
  }

  /** Loaded only if Hibernate is present. */
  private static final class Hibernate {

    private static final String REGION_FACTORY = "hibernate.cache.region.factory_class";
    private static final String MANAGER = "hibernate.javax.cache.cache_manager";
    private static final String PROVIDER = "hibernate.javax.cache.provider";

    static void prepare(FactoryBean<?> bean, SharedCaches caches, Consumer<Eviction> atOnce) {
      var own = settingsOf(bean);
      if (own == null) {
        return;
      }
      var settings = new HashMap<Object, Object>(Environment.getProperties());
      settings.putAll(own);
      try (var registry = new BootstrapServiceRegistryBuilder().build()) {
        var selector = registry.requireService(StrategySelector.class);
        var chosen = settings.get(REGION_FACTORY);
        var known = selector.getRegisteredStrategyImplementors(RegionFactory.class);
        if (chosen == null && known.size() == 1) {
          chosen = known.iterator().next(); // Hibernate also defaults to the sole factory.
        }
        if (chosen != null && isLocal(chosen, selector, settings)) {
          var original = selector.resolveStrategy(RegionFactory.class, chosen);
          own.put(REGION_FACTORY, new SharedRegionFactory(original, caches, atOnce));
        }
      } catch (StrategySelectionException _) {
        // Leave the settings alone. Hibernate will report the bad region factory, or else the
        // startup log lists the cache as not shared.
      }
    }

    /**
     * Returns the bean's Hibernate settings, or null if it has none. Uses reflection, because
     * spring-orm is not a compile dependency.
     */
    @SuppressWarnings("unchecked")
    private static @Nullable Map<Object, Object> settingsOf(FactoryBean<?> bean) {
      Class<?> product;
      try {
        product = bean.getObjectType();
      } catch (RuntimeException _) {
        return null;
      }
      if (product == null || !EntityManagerFactory.class.isAssignableFrom(product)) {
        return null;
      }
      var properties = PropertyAccessorFactory.forBeanPropertyAccess(bean);
      for (var name : List.of("jpaPropertyMap", "hibernateProperties")) {
        if (properties.isReadableProperty(name)) {
          return (Map<Object, Object>) properties.getPropertyValue(name);
        }
      }
      return null;
    }

    private static boolean isLocal(Object factory, StrategySelector selector, Map<?, ?> settings) {
      return usesJCache(factory, selector)
          && JCaches.isLocal(settings.get(MANAGER), settings.get(PROVIDER));
    }

    private static boolean isSharedStore(
        RegionFactory factory, StrategySelector selector, Map<?, ?> settings) {
      return Stores.isOfDataGrid(factory.getClass())
          || (usesJCache(factory, selector)
              && JCaches.isSharedStore(settings.get(MANAGER), settings.get(PROVIDER)));
    }

    /** Takes a region factory as an object, class or name. */
    private static boolean usesJCache(Object factory, StrategySelector selector) {
      try {
        var type =
            factory instanceof RegionFactory
                ? factory.getClass()
                : factory instanceof Class<?> given
                    ? given
                    : selector.selectStrategyImplementor(RegionFactory.class, factory.toString());
        return selector
            .selectStrategyImplementor(RegionFactory.class, "jcache")
            .isAssignableFrom(type);
      } catch (StrategySelectionException _) {
        return false;
      }
    }

    static List<Unshared> unshared(ConfigurableListableBeanFactory beans) {
      var unshared = new ArrayList<Unshared>();
      factoriesIn(beans)
          .forEach((name, factory) -> {
            var regions = new TreeSet<>(factory.getCache().getCacheRegionNames());
            var regionFactory = factory.getCache().getRegionFactory();
            if (!(regionFactory instanceof SharedRegionFactory ours)) {
              var selector = factory.getServiceRegistry().requireService(StrategySelector.class);
              var settings = factory.getProperties();
              if (!isSharedStore(regionFactory, selector, settings)) {
                unshared.add(
                    new Unshared(name, regions, isLocal(regionFactory, selector, settings)));
              }
            } else if (!ours.isShared()) {
              unshared.add(new Unshared(name, regions, true));
            }
          });
      return unshared;
    }

    static Set<String> regions(ConfigurableListableBeanFactory beans) {
      var names = new TreeSet<String>();
      for (var factory : factoriesIn(beans).values()) {
        var cache = factory.getCache();
        cache.getCacheRegionNames().forEach(it -> names.add(cache.getRegionFactory().qualify(it)));
      }
      return names;
    }

    /** Returns the factories that have a second-level cache, by their bean names. */
    private static Map<String, SessionFactoryImplementor> factoriesIn(
        ConfigurableListableBeanFactory beans) {
      var factories = new LinkedHashMap<String, SessionFactoryImplementor>();
      for (var name : beans.getBeanNamesForType(EntityManagerFactory.class, false, false)) {
        var factory = beans.containsSingleton(name) ? sessionFactoryOf(beans.getBean(name)) : null;
        if (factory != null && !factory.getCache().getCacheRegionNames().isEmpty()) {
          factories.put(name, factory);
        }
      }
      return factories;
    }

    private static @Nullable SessionFactoryImplementor sessionFactoryOf(Object bean) {
      try {
        return ((EntityManagerFactory) bean).unwrap(SessionFactoryImplementor.class);
      } catch (PersistenceException | IllegalStateException _) {
        return null;
      }
    }
  }
}
