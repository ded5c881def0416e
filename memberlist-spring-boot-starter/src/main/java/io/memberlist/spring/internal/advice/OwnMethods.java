package io.memberlist.spring.internal.advice;

import io.memberlist.spring.cluster.RunOnCoordinator;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.context.annotation.ScannedGenericBeanDefinition;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.annotation.Schedules;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.function.SingletonSupplier;

/** Finds the application's own scheduled methods. The beans are read once. */
final class OwnMethods {

  private static final String SHEDLOCK = "net.javacrumbs.shedlock.spring.annotation.SchedulerLock";

  private record BeanMethod(Class<?> type, Method method) {}

  private final ConfigurableListableBeanFactory beans;
  private final SingletonSupplier<Set<String>> scheduled =
      SingletonSupplier.of(this::findScheduled);

  OwnMethods(ConfigurableListableBeanFactory beans) {
    this.beans = beans;
  }

  /** Returns the scheduled methods that run on every instance, as {@code Class.method}. */
  Set<String> unguardedScheduled() {
    return scheduled.obtain();
  }

  private Set<String> findScheduled() {
    var names = new TreeSet<String>();
    if (beans.getBeanNamesForType(ScheduledAnnotationBeanPostProcessor.class, true, false).length
        > 0) {
      for (var each : methods()) {
        if (isScheduled(each.method()) && !isGuarded(each.method())) {
          names.add(each.type().getSimpleName() + "." + each.method().getName());
        }
      }
    }
    return names;
  }

  private boolean isScheduled(Method method) {
    return AnnotatedElementUtils.findMergedRepeatableAnnotations(
            method, Scheduled.class, Schedules.class)
        .stream()
        .anyMatch(each -> !Scheduled.CRON_DISABLED.equals(beans.resolveEmbeddedValue(each.cron())));
  }

  private static boolean isGuarded(Method method) {
    var annotations = MergedAnnotations.from(method, SearchStrategy.TYPE_HIERARCHY);
    return annotations.isPresent(RunOnCoordinator.class) || annotations.isPresent(SHEDLOCK);
  }

  private List<BeanMethod> methods() {
    var packages = ownPackages();
    var methods = new ArrayList<BeanMethod>();
    for (var name : beans.getBeanDefinitionNames()) {
      try {
        var type = beans.containsSingleton(name) ? typeOf(name) : null;
        if (type != null && isOwn(name, type, packages)) {
          for (var method :
              ReflectionUtils.getUniqueDeclaredMethods(
                  type, ReflectionUtils.USER_DECLARED_METHODS)) {
            methods.add(new BeanMethod(type, method));
          }
        }
      } catch (RuntimeException | LinkageError e) {
        // Its methods mention a class that is missing, so Spring has not read them either.
      }
    }
    return methods;
  }

  private @Nullable Class<?> typeOf(String name) {
    var type = AutoProxyUtils.determineTargetClass(beans, name);
    return type == null ? null : ClassUtils.getUserClass(type);
  }

  private boolean isOwn(String name, Class<?> type, List<String> packages) {
    return packages.isEmpty()
        || type.getPackageName().isEmpty()
        || packages.stream().anyMatch(own -> type.getName().startsWith(own + "."))
        || beans.getBeanDefinition(name) instanceof ScannedGenericBeanDefinition;
  }

  /** The other modules of {@code com.acme.shop} are usually its neighbours in {@code com.acme}. */
  private List<String> ownPackages() {
    return AutoConfigurationPackages.has(beans)
        ? AutoConfigurationPackages.get(beans).stream()
            .map(name -> name.replaceFirst("^([^.]+\\..+)\\.[^.]+$", "$1"))
            .toList()
        : List.of();
  }
}
