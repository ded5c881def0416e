package io.memberlist.spring.internal.beans;

import org.jspecify.annotations.Nullable;
import org.springframework.aop.SpringProxy;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.InfrastructureProxy;

/**
 * Finds a bean's class, unwrapping Spring's and the starter's proxies. It creates no bean, except a
 * {@code FactoryBean} that Spring must ask for its type.
 */
public final class BeanClasses {

  private BeanClasses() {}

  public static @Nullable Class<?> of(ConfigurableListableBeanFactory beans, String name) {
    return beans.containsSingleton(name)
            && beans.getSingleton(name) instanceof InfrastructureProxy proxy
            && !(proxy instanceof SpringProxy)
        ? proxy.getWrappedObject().getClass()
        : AutoProxyUtils.determineTargetClass(beans, name);
  }
}
