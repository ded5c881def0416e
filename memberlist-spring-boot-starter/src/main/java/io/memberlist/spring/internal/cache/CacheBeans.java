package io.memberlist.spring.internal.cache;

import io.memberlist.spring.internal.cache.proxies.HiddenMethods;
import io.memberlist.spring.internal.cache.proxies.Intercepted;
import io.memberlist.spring.internal.cache.proxies.Proxies;
import io.memberlist.spring.internal.cache.proxies.ProxyLimits;
import io.memberlist.spring.internal.cache.shared.CacheNames;
import io.memberlist.spring.internal.cache.shared.SharedCaches;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.interceptor.CacheResolver;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.ClassUtils;

/**
 * Replaces the beans of cache managers and of shared caches with proxies, and refuses a bean whose
 * evictions would bypass its proxy. Any other shared cache gets its proxy when it is obtained from
 * a manager or a resolver.
 */
final class CacheBeans {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.cluster");

  /**
   * The bean with which a test replaces others, as by {@code @TestBean}, past all post-processors.
   */
  private static final String OVERRIDES =
      "org.springframework.test.context.bean.override.internalBeanOverrideRegistry";

  private final SharedCaches caches;
  private final DeclaredManagers declared;

  /** The early references handed out to resolve circular dependencies, by bean name. */
  private final Map<String, Object> early = new ConcurrentHashMap<>();

  /** The proxy's type for each manager that is declared by a class which cannot be extended. */
  private final Map<String, Class<?>> proxyTypes = new ConcurrentHashMap<>();

  private @Nullable ConfigurableListableBeanFactory beans;
  private @Nullable ConfigurableApplicationContext context;

  CacheBeans(SharedCaches caches, DeclaredManagers declared) {
    this.declared = declared;
    this.caches = caches;
  }

  /** Call it before the managers and their users are created. */
  void install(ConfigurableListableBeanFactory beans) {
    this.beans = beans;
    for (var name : beans.getBeanNamesForType(CacheManager.class, false, false)) {
      var type = beans.getType(name, false);
      if (type != null
          && CacheManager.class.isAssignableFrom(type)
          && !type.isInterface()
          && !beans.containsSingleton(name)) {
        var proxy = Proxies.typeOf(CacheManager.class, type);
        if (!type.isAssignableFrom(proxy)) {
          proxyTypes.put(name, proxy);
          refuseInjectionBy(type, beans);
        }
      }
    }
  }

  /** Keeps Spring from looking for listeners in a class that the bean's proxy will not have. */
  @Nullable Class<?> predictType(String name) {
    return proxyTypes.get(name);
  }

  /**
   * Sets the context in which to register the listener methods of managers that cannot be
   * subclassed.
   */
  void setContext(ConfigurableApplicationContext context) {
    this.context = context;
  }

  Object earlyReference(Object bean, String name) {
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
      throw withoutProxy(name, "Give it its name before it is injected in a circular reference");
    }
    return bean; // Spring replaces the bean with the early reference.
  }

  /** Refuses a manager of shared caches that no post-processor of this context has seen. */
  void requireProxy(CacheManager manager) {
    boolean mayBeOfTest = beans != null && beans.containsBean(OVERRIDES);
    if (!(manager instanceof Intercepted) && !mayBeOfTest && caches.mayShareCachesOf(manager)) {
      throw new IllegalStateException(
          "Cache eviction cannot see the evictions of the cache manager "
              + manager.getClass().getName()
              + ", which was created too early or in a parent context. Make it a bean of this"
              + " context. If a BeanPostProcessor depends on it, inject it there with @Lazy");
    }
  }

  private Object proxy(Object bean, String name) {
    if (bean instanceof CacheResolver resolver) {
      caches.addManagerOf(resolver);
    }
    if (bean instanceof CacheManager manager && beans != null && declared.isLocal(name, beans)) {
      caches.managers().addLocal(manager);
    }
    var proxy = caches.intercept(bean, name);
    if (proxy == bean) {
      return CachesEndpoints.intercept(bean, caches);
    }
    var type = ClassUtils.getUserClass(bean);
    if (!(bean instanceof CacheManager)) {
      if (!standsIn(proxy, type, name)) {
        throw withoutProxy(name, "To give it a proxy, " + Proxies.remedy(type));
      }
    } else if (!type.isInstance(proxy)) {
      if (beans != null && context != null && beans.containsBeanDefinition(name)) {
        refuseInjectionBy(type, beans);
        HiddenMethods.register(name, bean, proxy, context);
      }
    } else if (ProxyLimits.mayReadStaleFields(type)) {
      log.warn(
          "With memberlist.cache-eviction.enabled=true the cache manager '{}' has a proxy, on which"
              + " final and private methods of {} use a copy of its fields. Make those methods"
              + " overridable, or the fields final",
          name,
          type.getName());
    }
    return proxy;
  }

  /** Spring would name no cause, and would leave an optional dependency empty in silence. */
  private static void refuseInjectionBy(Class<?> type, ConfigurableListableBeanFactory beans) {
    ObjectFactory<?> refusal =
        () -> {
          throw new IllegalStateException(
              "Cache eviction needs a proxy of the cache manager "
                  + type.getName()
                  + ", which therefore cannot be injected by its class. Inject it as a"
                  + " CacheManager, or "
                  + Proxies.remedy(type));
        };
    beans.registerResolvableDependency(type, refusal);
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

  private static IllegalStateException withoutProxy(String name, String remedy) {
    return new IllegalStateException(
        "Cache eviction cannot see the evictions of the cache bean '%s'. %s. Or name its cache in %s"
            .formatted(name, remedy, CacheNames.EXCLUDE));
  }
}
