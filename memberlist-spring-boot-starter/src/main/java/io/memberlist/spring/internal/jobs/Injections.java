package io.memberlist.spring.internal.jobs;

import io.memberlist.spring.cluster.MemberlistCoordinator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Finds out at startup whether the application injects the coordinator, then or later. */
final class Injections {

  private static final String QUARTZ = "org.quartz.Scheduler";

  private Injections() {}

  /** The starter's own beans do not count, because they look it up through a provider. */
  static boolean exist(ConfigurableListableBeanFactory beans) {
    if (beans.getDependentBeans(NodeCoordinator.BEAN_NAME).length > 0) {
      return true;
    }
    for (var name : beans.getBeanDefinitionNames()) {
      if (!beans.containsSingleton(name) && willInject(beans, name)) {
        return true;
      }
    }
    return false;
  }

  /** Inspects a bean that is created later, such as a lazy or a prototype one. */
  private static boolean willInject(ConfigurableListableBeanFactory beans, String name) {
    try {
      if (!(beans.getMergedBeanDefinition(name) instanceof RootBeanDefinition bean)) {
        return false;
      }
      var factory = bean.getResolvedFactoryMethod();
      return hasField(beans.getType(name, false))
          || (factory != null
              && List.of(factory.getParameterTypes()).contains(MemberlistCoordinator.class));
    } catch (RuntimeException | LinkageError _) {
      return false; // A lazy bean may name a class that is absent.
    }
  }

  /**
   * Returns whether the application has a scheduler of Quartz. That creates a job only when it
   * fires, so nothing tells before whether one injects the coordinator.
   */
  static boolean mayComeFromQuartz(ConfigurableListableBeanFactory beans) {
    if (!ClassUtils.isPresent(QUARTZ, beans.getBeanClassLoader())) {
      return false;
    }
    var type = ClassUtils.resolveClassName(QUARTZ, beans.getBeanClassLoader());
    return beans.getBeanNamesForType(type, true, false).length > 0;
  }

  private static boolean hasField(@Nullable Class<?> type) {
    return type != null
        && ReflectionUtils.findField(type, null, MemberlistCoordinator.class) != null;
  }
}
