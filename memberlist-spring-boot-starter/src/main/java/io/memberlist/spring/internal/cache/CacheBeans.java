package io.memberlist.spring.internal.cache;

import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.SmartInstantiationAwareBeanPostProcessor;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.interceptor.CacheResolver;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.ClassUtils;

/**
 * Replaces cache manager beans with proxies. Does the same for the beans of shared caches, where
 * that is safe. Any other shared cache gets its proxy when it is obtained from a manager or a
 * resolver.
 */
final class CacheBeans implements SmartInstantiationAwareBeanPostProcessor {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.cluster");

  private final SharedCaches caches;

  /** The early references handed out to resolve circular dependencies, by bean name. */
  private final Map<String, Object> early = new ConcurrentHashMap<>();

  private final Set<String> cachesWithoutProxy = ConcurrentHashMap.newKeySet();
  private @Nullable ConfigurableListableBeanFactory beans;
  private @Nullable FinalManagers finalManagers;
  private @Nullable ConfigurableApplicationContext context;

  CacheBeans(SharedCaches caches) {
    this.caches = caches;
  }

  /** Registers this post-processor. Call it before the managers and their users are created. */
  void install(ConfigurableListableBeanFactory beans) {
    this.beans = beans;
    finalManagers = FinalManagers.makeInjectable(beans);
    beans.addBeanPostProcessor(this);
  }

  /**
   * Sets the context in which to register the listener methods of managers that cannot be
   * subclassed.
   */
  void setContext(ConfigurableApplicationContext context) {
    this.context = context;
  }

  /** Notes that the singletons exist. The creation of a later bean never fails for its proxy. */
  void started() {
    if (finalManagers != null) {
      finalManagers.started();
    }
  }

  @Override
  public Object getEarlyBeanReference(Object bean, String name) {
    return bean instanceof CacheManager || bean instanceof Cache
        ? early.computeIfAbsent(name, any -> proxy(bean, name))
        : bean;
  }

  /** Returns the object to use in place of a fully initialised bean. */
  Object initialized(Object bean, String name) {
    var given = early.remove(name);
    if (given == null) {
      return proxy(bean, name);
    }
    if (given instanceof Intercepted proxy) {
      Proxies.copyFields(proxy);
    } else if (caches.intercept(bean, name) != bean) {
      warnOfMissingProxy(name, bean); // The cache got its name only after it was injected.
    }
    return bean; // Spring replaces the bean with the early reference.
  }

  private Object proxy(Object bean, String name) {
    if (bean instanceof CacheResolver resolver) {
      caches.addManagerOf(resolver);
    }
    var proxy = caches.intercept(bean, name);
    if (proxy == bean) {
      return CachesEndpoints.intercept(bean, caches);
    }
    var type = ClassUtils.getUserClass(bean);
    if (!(bean instanceof CacheManager)) {
      if (standsIn(proxy, type, name)) {
        return proxy;
      }
      warnOfMissingProxy(name, bean);
      return bean;
    }
    if (type.isInstance(proxy) && ProxyLimits.mayReadStaleFields(type)) {
      log.warn(
          "With memberlist.cache-eviction.enabled=true the cache manager '{}' has a proxy, on which"
              + " final and private methods of {} use a copy of its fields. Make those methods"
              + " overridable, or the fields final",
          name,
          type.getName());
    }
    if (finalManagers != null) {
      finalManagers.created(name, bean, proxy, context);
    }
    return proxy;
  }

  /**
   * Returns whether the proxy can safely replace a cache bean. A bean declared as {@code Cache} is
   * injected by that type, so its proxy need not extend its class.
   */
  private boolean standsIn(Object proxy, Class<?> type, String name) {
    if (type.isInstance(proxy)) {
      return !ProxyLimits.mayReadStaleFields(type);
    }
    return Proxy.isProxyClass(type)
        || (declaredType(name, type).isInstance(proxy) && !ProxyLimits.hasMethodsForSpring(type));
  }

  private Class<?> declaredType(String name, Class<?> actual) {
    return beans != null
            && beans.containsBeanDefinition(name)
            && beans.getMergedBeanDefinition(name) instanceof RootBeanDefinition definition
            && definition.getResolvedFactoryMethod() != null
        ? definition.getResolvedFactoryMethod().getReturnType()
        : actual;
  }

  private void warnOfMissingProxy(String name, Object bean) {
    if (cachesWithoutProxy.add(name)) {
      log.warn(
          "The cache bean '{}' cannot have a proxy, so an evict on the bean itself is not sent to"
              + " other members; those of annotations are. Take the cache from its CacheManager to"
              + " evict, or {}",
          name,
          Proxies.remedy(ClassUtils.getUserClass(bean)));
    }
  }
}
