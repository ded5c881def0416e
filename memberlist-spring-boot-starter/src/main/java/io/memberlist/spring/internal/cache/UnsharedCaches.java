package io.memberlist.spring.internal.cache;

import io.memberlist.spring.internal.cache.hibernate.SecondLevel;
import io.memberlist.spring.internal.cache.shared.AnnotatedCaches;
import io.memberlist.spring.internal.cache.shared.CacheNames;
import io.memberlist.spring.internal.cache.stores.CacheManagers;
import io.memberlist.spring.internal.cache.stores.Stores;
import io.memberlist.spring.internal.config.PropertyBinder;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.cache.CacheManager;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;

/** Reports the caches whose evictions are not sent to other members. Creates no beans or caches. */
public final class UnsharedCaches {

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
}
