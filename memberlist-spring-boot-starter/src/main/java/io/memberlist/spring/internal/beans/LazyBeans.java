package io.memberlist.spring.internal.beans;

import java.util.List;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.util.ReflectionUtils;

/** Inspects the application's beans that are created later, such as lazy or prototype ones. */
public final class LazyBeans {

  private LazyBeans() {}

  /** Returns whether one of them has a field or a parameter of the type. */
  public static boolean inject(ConfigurableListableBeanFactory beans, Class<?> type) {
    for (var name : beans.getBeanDefinitionNames()) {
      if (!beans.containsSingleton(name)
          && !isOfStarter(beans, name)
          && injects(beans, name, type)) {
        return true;
      }
    }
    return false;
  }

  private static boolean isOfStarter(ConfigurableListableBeanFactory beans, String name) {
    var origin = beans.getBeanDefinition(name).getFactoryBeanName();
    return origin != null
        && origin.startsWith("io.memberlist.spring.internal.")
        && name.startsWith("memberlist");
  }

  private static boolean injects(
      ConfigurableListableBeanFactory beans, String name, Class<?> type) {
    try {
      if (!(beans.getMergedBeanDefinition(name) instanceof RootBeanDefinition bean)) {
        return false;
      }
      var factory = bean.getResolvedFactoryMethod();
      var owner = beans.getType(name, false);
      return (owner != null && ReflectionUtils.findField(owner, null, type) != null)
          || (factory != null && List.of(factory.getParameterTypes()).contains(type));
    } catch (RuntimeException | LinkageError _) {
      return false; // A lazy bean may name a class that is absent.
    }
  }
}
