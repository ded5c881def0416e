package io.memberlist.spring.internal.jobs;

import io.memberlist.spring.cluster.MemberlistCoordinator;
import io.memberlist.spring.internal.beans.LazyBeans;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.ClassUtils;

/** Finds out at startup whether the application injects the coordinator, then or later. */
final class Injections {

  private static final String QUARTZ = "org.quartz.Scheduler";

  private Injections() {}

  /** The starter's own beans do not count, because they look it up through a provider. */
  static boolean exist(ConfigurableListableBeanFactory beans) {
    return beans.getDependentBeans(NodeCoordinator.BEAN_NAME).length > 0
        || LazyBeans.inject(beans, MemberlistCoordinator.class);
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
}
