package io.memberlist.spring.internal.cache;

import io.memberlist.spring.internal.cache.shared.SharedCaches;
import io.memberlist.spring.internal.cache.stores.CacheManagers;
import java.util.Set;
import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.core.NativeDetector;
import org.springframework.util.ClassUtils;

/**
 * Makes {@code DELETE /actuator/caches} reach the caches that only other instances have created.
 * The endpoint clears each cache that it finds, so no cache can tell that all are meant.
 */
final class CachesEndpoints {

  /** The endpoint's class in Spring Boot 3 and 4. */
  private static final Set<String> CLASSES =
      Set.of(
          "org.springframework.boot.actuate.cache.CachesEndpoint",
          "org.springframework.boot.cache.actuate.endpoint.CachesEndpoint");

  private CachesEndpoints() {}

  /** Returns a proxy if the bean is the endpoint, and otherwise the bean. */
  static Object intercept(Object bean, SharedCaches caches) {
    if (!CLASSES.contains(ClassUtils.getUserClass(bean).getName())
        || !caches.sharesAllLocal()
        || NativeDetector.inNativeImage()) {
      return bean;
    }
    var proxy = new ProxyFactory(bean);
    proxy.setProxyTargetClass(true);
    proxy.addAdvice(
        (MethodInterceptor)
            call -> {
              var result = call.proceed();
              if (call.getMethod().getName().equals("clearCaches")) {
                caches.sendReset(CacheManagers.ALL, caches.managers().names());
              }
              return result;
            });
    return proxy.getProxy(bean.getClass().getClassLoader());
  }
}
