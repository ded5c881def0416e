package io.memberlist.spring.internal.request;

import io.memberlist.spring.request.ClusterRequestHandler;
import java.lang.reflect.Method;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils.MethodFilter;

/**
 * Finds the methods that answer requests. Every application runs this, so it skips Spring's
 * classes, and inspects the types of beans rather than their instances.
 */
final class HandlerSearch {

  private HandlerSearch() {}

  /** Registers all handler methods, even those of lazy beans, with {@link NodeRequests}. */
  static void registerHandlersIfAny(ApplicationContext context) {
    if (!(context.getAutowireCapableBeanFactory()
        instanceof ConfigurableListableBeanFactory beans)) {
      return;
    }
    for (var name : beans.getBeanNamesForType(Object.class)) {
      var type = ScopedProxyUtils.isScopedTarget(name) ? null : targetClass(beans, name);
      if (type != null && declaresHandler(type)) {
        var requests = NodeRequests.in(beans);
        for (var method : handlersOf(ClassUtils.getUserClass(type))) {
          requests.register(name, beans.getBean(name), method);
        }
      }
    }
  }

  private static @Nullable Class<?> targetClass(
      ConfigurableListableBeanFactory beans, String name) {
    var scoped = ScopedProxyUtils.getTargetBeanName(name);
    try {
      return AutoProxyUtils.determineTargetClass(
          beans, beans.containsBeanDefinition(scoped) ? scoped : name);
    } catch (RuntimeException | LinkageError _) {
      return null; // a lazy bean may name a class that is absent
    }
  }

  private static boolean declaresHandler(@Nullable Class<?> type) {
    if (type == null || isSkipped(type)) {
      return false;
    }
    try {
      for (var method : type.getDeclaredMethods()) {
        if (method.isAnnotationPresent(ClusterRequestHandler.class)) {
          return true;
        }
      }
    } catch (LinkageError _) {
      return false; // a library's bean may name an optional class that is absent
    }
    for (var each : type.getInterfaces()) {
      if (declaresHandler(each)) {
        return true;
      }
    }
    return declaresHandler(type.getSuperclass());
  }

  private static boolean isSkipped(Class<?> type) {
    var name = type.getName();
    return name.startsWith("java.")
        || (name.startsWith("org.springframework.")
            && !name.startsWith("org.springframework.samples."));
  }

  private static Set<Method> handlersOf(Class<?> type) {
    MethodFilter annotated =
        method -> AnnotatedElementUtils.hasAnnotation(method, ClusterRequestHandler.class);
    return MethodIntrospector.selectMethods(type, annotated);
  }
}
