package io.memberlist.spring.internal.jobs;

import io.memberlist.spring.cluster.RunOnCoordinator;
import io.memberlist.spring.event.MemberlistEvent;
import io.memberlist.spring.event.NodeFailedEvent;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.ApplicationListener;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.KotlinDetector;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.Schedules;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Checks that a proxy can intercept the guarded and the scheduled methods of a bean. */
final class JobShapes {

  private static final boolean REACTOR =
      ClassUtils.isPresent("reactor.core.publisher.Flux", JobShapes.class.getClassLoader());

  private static final String OPEN = "Remove 'final'; in Kotlin, add 'open' or use kotlin-spring";

  private final Class<?> type;
  private final List<Method> methods;

  /** Collects the guarded and the scheduled methods of a bean class. */
  JobShapes(Class<?> type) {
    this.type = type;
    this.methods =
        Arrays.stream(
                ReflectionUtils.getUniqueDeclaredMethods(
                    type, ReflectionUtils.USER_DECLARED_METHODS))
            .filter(method -> isGuarded(method) || isScheduled(method))
            .toList();
  }

  static boolean isGuarded(Method method) {
    return AnnotatedElementUtils.hasAnnotation(method, RunOnCoordinator.class);
  }

  static boolean isScheduled(Method method) {
    return AnnotatedElementUtils.hasAnnotation(method, Scheduled.class)
        || AnnotatedElementUtils.hasAnnotation(method, Schedules.class);
  }

  /** Returns whether a method does its work when its result is subscribed to. */
  static boolean isReactive(Method method) {
    if (KotlinDetector.isSuspendingFunction(method)) {
      return true;
    }
    var result = method.getReturnType();
    var adapter =
        result.isPrimitive()
            ? null
            : ReactiveAdapterRegistry.getSharedInstance().getAdapter(result);
    return adapter != null && adapter.getDescriptor().isDeferred();
  }

  /** Returns the types of the events that a method listens to; none unless it is a listener. */
  static List<Class<?>> eventTypes(Method method) {
    var listener = AnnotatedElementUtils.findMergedAnnotation(method, EventListener.class);
    boolean implemented =
        ApplicationListener.class.isAssignableFrom(method.getDeclaringClass())
            && method.getName().equals("onApplicationEvent");
    if (listener != null && listener.classes().length > 0) {
      return List.of(listener.classes());
    }
    if ((listener == null && !implemented) || method.getParameterCount() == 0) {
      return List.of();
    }
    var type = ResolvableType.forMethodParameter(method, 0);
    boolean wrapped = type.toClass() == PayloadApplicationEvent.class;
    return List.of((wrapped ? type.getGeneric() : type).toClass());
  }

  /** Returns the listeners of a type of event that are declared to be called on every instance. */
  List<Method> guardedListeners(Predicate<Class<?>> event) {
    return methods.stream()
        .filter(DirectCalls::isCalledOnEveryInstance)
        .filter(method -> eventTypes(method).stream().anyMatch(event))
        .toList();
  }

  /**
   * Returns the guarded listeners of member failures, except scheduled ones, whose next run makes
   * up for a lost event.
   */
  List<Method> guardedDepartureListeners() {
    return guardedListeners(JobShapes::reportsDepartures).stream()
        .filter(method -> !isScheduled(method))
        .toList();
  }

  private static boolean reportsDepartures(Class<?> event) {
    return MemberlistEvent.class.isAssignableFrom(event)
        && event.isAssignableFrom(NodeFailedEvent.class);
  }

  /** Returns the guarded methods that Spring calls when it creates or destroys the bean. */
  List<Method> guardedCallbacks(RootBeanDefinition bean) {
    var names = new HashSet<>(bean.getExternallyManagedInitMethods());
    names.addAll(bean.getExternallyManagedDestroyMethods());
    Stream.of(bean.getInitMethodNames(), bean.getDestroyMethodNames())
        .filter(Objects::nonNull)
        .forEach(declared -> Collections.addAll(names, declared));
    if (InitializingBean.class.isAssignableFrom(type)) {
      names.add("afterPropertiesSet");
    }
    if (DisposableBean.class.isAssignableFrom(type)) {
      names.add("destroy");
    }
    return methods.stream()
        .filter(method -> isGuarded(method) && method.getParameterCount() == 0)
        .filter(method -> names.contains(method.getName()))
        .toList();
  }

  /** Returns the job names that contain a placeholder or an expression. */
  List<String> unresolvedNames() {
    return methods.stream()
        .map(method -> AnnotatedElementUtils.findMergedAnnotation(method, RunOnCoordinator.class))
        .filter(Objects::nonNull)
        .map(RunOnCoordinator::name)
        .filter(name -> name.contains("${") || name.contains("#{"))
        .toList();
  }

  /** Returns the names of the guarded methods. */
  List<String> guardedNames() {
    return methods.stream().filter(JobShapes::isGuarded).map(Method::getName).toList();
  }

  List<Method> guardedMethods() {
    return methods.stream()
        .map(method -> AopUtils.getMostSpecificMethod(method, type))
        .filter(JobShapes::isGuarded)
        .toList();
  }

  boolean hasScheduledMethod() {
    return methods.stream().anyMatch(JobShapes::isScheduled);
  }

  List<Method> guardedJobs() {
    return methods.stream().filter(method -> isGuarded(method) && isScheduled(method)).toList();
  }

  /** Returns whether a proxy of the bean's interfaces would lack a guarded or scheduled method. */
  boolean needsClassProxy() {
    return methods.stream().anyMatch(method -> !isImplementation(method));
  }

  private static boolean isInInterfaceOf(Class<?> type, Method method) {
    return ClassUtils.getAllInterfacesForClassAsSet(type).stream()
        .anyMatch(each -> ClassUtils.hasMethod(each, method.getName(), method.getParameterTypes()));
  }

  /**
   * Rejects a bean whose class is final although one of its methods needs a subclass proxy.
   *
   * @throws IllegalStateException with the reason and the remedy
   */
  void checkClass(Object bean) {
    if (!AopUtils.isAopProxy(bean) && Modifier.isFinal(type.getModifiers())) {
      methods.stream()
          .filter(method -> !isImplementation(method))
          .findFirst()
          .ifPresent(method -> refuse(method, "its class is final. " + OPEN));
    }
  }

  /**
   * Returns whether an interface declares the method. Methods with parameters match by name only,
   * because generics change the parameter types.
   */
  private boolean isImplementation(Method method) {
    if (method.getParameterCount() == 0) {
      return isInInterfaceOf(type, method);
    }
    return ClassUtils.getAllInterfacesForClassAsSet(type).stream()
        .anyMatch(each -> ClassUtils.hasAtLeastOneMethodWithName(each, method.getName()));
  }

  /**
   * Refuses a bean with a method that its proxy would not intercept.
   *
   * @throws IllegalStateException with the reason and the remedy
   */
  void checkMethods(Object proxy) {
    for (var method : methods) {
      var obstacle = obstacle(method, proxy);
      if (obstacle != null) {
        refuse(method, obstacle);
      }
    }
  }

  private @Nullable String obstacle(Method method, Object proxy) {
    int modifiers = method.getModifiers();
    if (Modifier.isStatic(modifiers) && !isGuarded(method)) {
      return null; // Spring calls it without the proxy.
    }
    if (Modifier.isPrivate(modifiers)) {
      return "it is private. Make it public";
    }
    if (Modifier.isStatic(modifiers)) {
      return "it is static. Make it an instance method";
    }
    if (isGuarded(method) && isReactive(method) && !REACTOR) {
      return "it is reactive, which needs Reactor. Add io.projectreactor:reactor-core";
    }
    if (AopUtils.isJdkDynamicProxy(proxy)) {
      return isScheduled(method) && !isInInterfaceOf(proxy.getClass(), method)
          ? "the bean is a proxy of interfaces that lack it. Declare it in one of them, or set"
              + " spring.aop.proxy-target-class=true"
          : null;
    }
    if (Modifier.isFinal(modifiers)) {
      return "it is final. " + OPEN;
    }
    boolean visible = Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
    return visible || method.getDeclaringClass().getPackageName().equals(type.getPackageName())
        ? null
        : "it is package-private in another package. Make it public";
  }

  private void refuse(Method method, String obstacle) {
    throw new IllegalStateException(
        "@RunOnCoordinator needs a proxy of %s, which cannot intercept %s() because %s."
            .formatted(type.getName(), method.getName(), obstacle));
  }
}
