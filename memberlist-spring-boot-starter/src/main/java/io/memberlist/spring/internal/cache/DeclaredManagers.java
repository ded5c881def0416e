package io.memberlist.spring.internal.cache;

import io.memberlist.spring.internal.cache.hibernate.SecondLevel;
import io.memberlist.spring.internal.cache.stores.CacheManagers;
import io.memberlist.spring.internal.config.NameLists;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.cache.CacheManager;

/**
 * The bean names in {@code local-managers} and {@code shared-store-managers}, which say where the
 * entries of a cache are if its class does not show that.
 */
record DeclaredManagers(List<String> local, List<String> ofSharedStores) {

  private static final String LOCAL = "memberlist.cache-eviction.local-managers";
  private static final String SHARED = "memberlist.cache-eviction.shared-store-managers";

  static DeclaredManagers of(Collection<String> local, Collection<String> ofSharedStores) {
    return new DeclaredManagers(NameLists.words(local), NameLists.words(ofSharedStores));
  }

  /** Returns whether a bean is declared local. Its first cache may be needed before all exist. */
  boolean isLocal(String bean, BeanFactory beans) {
    return local.contains(bean) || Stream.of(beans.getAliases(bean)).anyMatch(local::contains);
  }

  /** Checks all names, and marks the shared stores. Call it once all beans exist. */
  void resolve(BeanFactory beans, CacheManagers managers) {
    for (var name : ofSharedStores) {
      if (!SecondLevel.isFactory(beans, name)) {
        managers.addSharedStore(managerNamed(name, SHARED, beans));
      }
    }
    for (var name : local) {
      if (managers.isOfSharedStore(managerNamed(name, LOCAL, beans))) {
        throw new InvalidConfigurationPropertyValueException(
            LOCAL, name, "This manager is also in " + SHARED + ". Remove it from one of the two.");
      }
    }
  }

  private static CacheManager managerNamed(String name, String property, BeanFactory beans) {
    if (!beans.containsBean(name) || !(beans.getBean(name) instanceof CacheManager manager)) {
      throw new InvalidConfigurationPropertyValueException(
          property,
          name,
          "No CacheManager bean has this name. Use the name of the manager's @Bean method.");
    }
    return manager;
  }
}
