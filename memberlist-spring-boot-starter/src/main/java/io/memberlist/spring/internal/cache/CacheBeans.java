package io.memberlist.spring.internal.cache;

import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.SmartInstantiationAwareBeanPostProcessor;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.interceptor.CacheResolver;
import org.springframework.util.ClassUtils;

/**
 * Decides which beans are replaced by a proxy: every cache manager, and each shared cache that its
 * proxy can stand in for. Any other cache has a proxy only when it comes from a manager.
 */
public final class CacheBeans implements SmartInstantiationAwareBeanPostProcessor {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.cluster");

  private final SharedCaches caches;

  /** What a circular reference has been given, by the name of the unfinished bean. */
  private final Map<String, Object> early = new ConcurrentHashMap<>();

  private final Set<String> cachesWithoutProxy = ConcurrentHashMap.newKeySet();
  private @Nullable ConfigurableListableBeanFactory beans;
  private @Nullable FinalManagers finalManagers;

  /** Creates an instance that changes nothing yet. */
  public CacheBeans(SharedCaches caches) {
    this.caches = caches;
  }

  /** Must be called before the managers and their users are created. */
  public void install(ConfigurableListableBeanFactory beans) {
    this.beans = beans;
    finalManagers = FinalManagers.makeInjectable(beans);
    beans.addBeanPostProcessor(this);
  }

  @Override
  public Object getEarlyBeanReference(Object bean, String name) {
    return bean instanceof CacheManager || bean instanceof Cache
        ? early.computeIfAbsent(name, any -> proxy(bean, name))
        : bean;
  }

  /** Takes a finished bean, and returns what replaces it. */
  public Object initialized(Object bean, String name) {
    var given = early.remove(name);
    if (given == null) {
      return proxy(bean, name);
    }
    if (given instanceof Intercepted proxy) {
      Proxies.copyFields(proxy);
    } else if (caches.intercept(bean) != bean) {
      cachesWithoutProxy.add(name); // The cache got its name only after it was injected.
    }
    return bean; // Spring puts the early reference in its place.
  }

  private Object proxy(Object bean, String name) {
    if (bean instanceof CacheResolver resolver) {
      caches.addManagerOf(resolver);
    }
    var proxy = caches.intercept(bean);
    if (proxy == bean) {
      return bean;
    }
    var type = ClassUtils.getUserClass(bean);
    if (!(bean instanceof CacheManager)) {
      if (type.isInstance(proxy) && !Proxies.mayReadStaleFields(type)) {
        return proxy;
      }
      cachesWithoutProxy.add(name);
      return bean;
    }
    if (type.isInstance(proxy) && Proxies.mayReadStaleFields(type)) {
      log.warn(
          "With memberlist.cache-eviction.enabled=true the cache manager '{}' has a proxy, on which"
              + " final and private methods of {} use a copy of its fields. Make those methods"
              + " overridable, or the fields final",
          name,
          type.getName());
    }
    if (finalManagers != null) {
      finalManagers.created(name, bean, proxy);
    }
    return proxy;
  }

  /** Warns of the beans that could evict unnoticed. Call it once all beans exist. */
  public void checkUsers() {
    var all = beans;
    if (all == null) {
      return;
    }
    for (var cache : cachesWithoutProxy) {
      Arrays.stream(all.getDependentBeans(cache))
          .filter(user -> !all.containsBean(user) || !providesCaches(all, user))
          .forEach(
              user ->
                  log.warn(
                      "The cache bean '{}' cannot have a proxy, so evictions that '{}' makes through"
                          + " it are not sent to other members. Take the cache from a CacheManager,"
                          + " or make its class and methods non-final",
                      cache,
                      user));
    }
  }

  private static boolean providesCaches(ConfigurableListableBeanFactory beans, String name) {
    return beans.isTypeMatch(name, CacheManager.class)
        || beans.isTypeMatch(name, CacheResolver.class);
  }
}
