package io.memberlist.spring.internal.cache;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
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

  /** Spring ignores a resolvable dependency of the wrong type, and looks at the beans instead. */
  private static final Object NO_CANDIDATE = new Object();

  private final ConfigurableListableBeanFactory beans;
  private final Map<Class<?>, List<String>> namesByClass = new LinkedHashMap<>();
  private final Set<Object> warned = ConcurrentHashMap.newKeySet();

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
    var name = namesByClass.getOrDefault(type, List.of()).get(0);
    boolean existed = beans.containsSingleton(name);
    var bean = beans.getBean(name);
    if (!(bean instanceof Intercepted proxy)) {
      return existed ? NO_CANDIDATE : bean; // Spring finds one without a proxy once it exists.
    }
    var namesakes = beans.getBeanNamesForType(CacheManager.class, false, false);
    if (Arrays.stream(namesakes).filter(each -> hasClass(each, type)).count() > 1) {
      warnOnce(
          "Several cache managers have the class {}, which cannot be extended, so with"
              + " memberlist.cache-eviction.enabled=true none can be injected by it. Inject a"
              + " CacheManager with a @Qualifier, or make the class non-final",
          type);
      return NO_CANDIDATE;
    }
    warnOnce(
        "A cache manager is injected by its class {}, which cannot be extended, so evictions made"
            + " through that reference are not sent to other members; all others are. Inject it"
            + " as a CacheManager, or make the class non-final",
        type);
    return proxy.getWrappedObject();
  }

  /** A bean that is declared as a {@code CacheManager} shows its class once it exists. */
  private boolean hasClass(String name, Class<?> type) {
    return namesByClass.getOrDefault(type, List.of()).contains(name)
        || (beans.containsSingleton(name)
            && beans.getSingleton(name) instanceof Intercepted proxy
            && type.isInstance(proxy.getWrappedObject()));
  }

  private void warnOnce(String text, Class<?> type) {
    if (warned.add(List.of(text, type))) {
      log.warn(text, type.getName());
    }
  }
}
