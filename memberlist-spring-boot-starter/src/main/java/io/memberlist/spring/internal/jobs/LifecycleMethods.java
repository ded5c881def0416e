package io.memberlist.spring.internal.jobs;

import java.util.Collections;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;

/** Refuses a guarded init or destroy method, which Spring calls without the proxy. */
final class LifecycleMethods {

  private LifecycleMethods() {}

  /**
   * Checks the guarded methods of a bean.
   *
   * @throws IllegalStateException with the reason and the remedy
   */
  static void check(String beanName, JobShapes shapes, @Nullable BeanFactory beans) {
    var callbacks = callbacks(beanName, shapes.type(), beans);
    for (var method : shapes.guardedMethods()) {
      if (method.getParameterCount() == 0 && callbacks.contains(method.getName())) {
        throw new IllegalStateException(
            ("%s.%s() has @RunOnCoordinator, but would run on every instance that starts or stops,"
                    + " because Spring calls an init or destroy method, such as one with"
                    + " @PostConstruct or @PreDestroy, without the proxy. Make the work safe to"
                    + " repeat, and call it from a separate init or destroy method that does not"
                    + " have @RunOnCoordinator.")
                .formatted(method.getDeclaringClass().getName(), method.getName()));
      }
    }
  }

  /** Returns the names of the methods that Spring calls when it creates or destroys the bean. */
  private static Set<String> callbacks(String name, Class<?> type, @Nullable BeanFactory beans) {
    var names = new HashSet<String>();
    if (beans instanceof ConfigurableListableBeanFactory all
        && all.containsBeanDefinition(name)
        && all.getMergedBeanDefinition(name) instanceof RootBeanDefinition bean) {
      names.addAll(bean.getExternallyManagedInitMethods());
      names.addAll(bean.getExternallyManagedDestroyMethods());
      addAll(names, bean.getInitMethodNames());
      addAll(names, bean.getDestroyMethodNames());
      if (InitializingBean.class.isAssignableFrom(type)) {
        names.add("afterPropertiesSet");
      }
      if (DisposableBean.class.isAssignableFrom(type)) {
        names.add("destroy");
      }
    }
    return names;
  }

  private static void addAll(Set<String> names, String @Nullable [] declared) {
    if (declared != null) {
      Collections.addAll(names, declared);
    }
  }
}
