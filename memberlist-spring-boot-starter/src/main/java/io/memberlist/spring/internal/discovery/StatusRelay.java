package io.memberlist.spring.internal.discovery;

import java.lang.reflect.Modifier;
import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.cloud.client.serviceregistry.ServiceRegistry;
import org.springframework.core.NativeDetector;

/**
 * Proxies another service registry so that a status set in it is announced to the cluster at once.
 * Spring Cloud's {@code serviceregistry} endpoint writes to that registry. If the bean cannot be
 * subclassed, the status is announced at that registry's next heartbeat.
 */
final class StatusRelay implements BeanPostProcessor {

  private final ObjectProvider<OtherRegistry> other;

  StatusRelay(ObjectProvider<OtherRegistry> other) {
    this.other = other;
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    if (!(bean instanceof ServiceRegistry)
        || bean instanceof MemberlistServiceRegistry
        || Modifier.isFinal(bean.getClass().getModifiers())
        || NativeDetector.inNativeImage()) {
      return bean;
    }
    MethodInterceptor relay =
        call -> {
          var result = call.proceed();
          var arguments = call.getArguments();
          if (call.getMethod().getName().equals("setStatus")
              && arguments.length == 2
              && arguments[1] instanceof String status) {
            other.ifAvailable(registry -> registry.statusSet(status));
          }
          return result;
        };
    var proxy = new ProxyFactory(bean);
    proxy.setProxyTargetClass(true); // Eureka's own beans inject the registry by its class.
    proxy.addAdvice(relay);
    return proxy.getProxy(bean.getClass().getClassLoader());
  }
}
