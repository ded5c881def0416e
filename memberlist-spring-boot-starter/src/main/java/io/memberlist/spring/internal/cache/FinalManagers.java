package io.memberlist.spring.internal.cache;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.SmartInstantiationAwareBeanPostProcessor;
import org.springframework.cache.CacheManager;

/**
 * Lets a cache manager be injected by its class even if its proxy cannot extend that class. Such an
 * injection point gets the manager itself, and all others get the proxy.
 */
public final class FinalManagers implements SmartInstantiationAwareBeanPostProcessor {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.cluster");

  private final ConfigurableListableBeanFactory beans;
  private final Map<Class<?>, List<String>> namesByClass = new LinkedHashMap<>();
  private final Map<String, Boolean> warned = new ConcurrentHashMap<>();

  private FinalManagers(ConfigurableListableBeanFactory beans) {
    this.beans = beans;
  }

  /** Must be called before the managers and their users are created. */
  public static void makeInjectable(ConfigurableListableBeanFactory beans) {
    var managers = new FinalManagers(beans);
    for (var name : beans.getBeanNamesForType(CacheManager.class, false, false)) {
      var type = beans.getType(name, false);
      if (type != null
          && !type.isInterface()
          && !beans.containsSingleton(name)
          && !type.isAssignableFrom(Proxies.typeOf(CacheManager.class, type))) {
        managers.namesByClass.computeIfAbsent(type, any -> new ArrayList<>()).add(name);
      }
    }
    for (var type : managers.namesByClass.keySet()) {
      beans.registerResolvableDependency(type, (ObjectFactory<?>) () -> managers.itself(type));
    }
    if (!managers.namesByClass.isEmpty()) {
      beans.addBeanPostProcessor(managers);
    }
  }

  /** Keeps Spring from choosing the bean for an injection point that its proxy does not fit. */
  @Override
  public @Nullable Class<?> predictBeanType(Class<?> type, String name) {
    return namesByClass.getOrDefault(type, List.of()).contains(name)
        ? Proxies.typeOf(CacheManager.class, type)
        : null;
  }

  private Object itself(Class<?> type) {
    var names = namesByClass.getOrDefault(type, List.of());
    if (names.size() != 1) {
      throw new IllegalStateException(
          "With memberlist.cache-eviction.enabled=true, the cache managers %s cannot be told apart by"
                  .formatted(names)
              + " their class %s, which cannot be extended; inject a CacheManager with a @Qualifier"
                  .formatted(type.getName()));
    }
    var name = names.get(0);
    var bean = beans.getBean(name);
    if (!(bean instanceof Intercepted proxy)) {
      return bean;
    }
    if (warned.put(name, true) == null) {
      log.warn(
          "The cache manager '{}' is injected by its class {}, which cannot be extended, so"
              + " evictions made through that reference are not sent to other members; all others"
              + " are. Inject it as a CacheManager, or make the class non-final",
          name,
          type.getName());
    }
    return proxy.getWrappedObject();
  }
}
