package io.memberlist.spring.internal.jobs;

import io.memberlist.spring.cluster.RunOnCoordinator;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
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

  /** The methods that are guarded, scheduled or both. */
  private final List<Method> methods = new ArrayList<>();

  private final List<Method> guarded = new ArrayList<>();
  private final List<Method> scheduled = new ArrayList<>();

  /** Collects the guarded and the scheduled methods of a bean class. */
  JobShapes(Class<?> type) {
    this.type = type;
    for (var method :
        ReflectionUtils.getUniqueDeclaredMethods(type, ReflectionUtils.USER_DECLARED_METHODS)) {
      boolean isGuarded = isGuarded(method);
      boolean isScheduled = isScheduled(method);
      if (isGuarded) {
        guarded.add(method);
      }
      if (isScheduled) {
        scheduled.add(method);
      }
      if (isGuarded || isScheduled) {
        methods.add(method);
      }
    }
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

  Class<?> type() {
    return type;
  }

  List<Method> guardedMethods() {
    return guarded;
  }

  List<Method> guardedJobs() {
    return guarded.stream().filter(scheduled::contains).toList();
  }

  List<Method> scheduledMethods() {
    return scheduled;
  }

  /** Returns whether a proxy of the bean's interfaces would lack a guarded or scheduled method. */
  boolean needsClassProxy() {
    return firstInNoInterface() != null;
  }

  private @Nullable Method firstInNoInterface() {
    for (var method : methods) {
      if (!isImplementation(method)) {
        return method;
      }
    }
    return null;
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
    var method = firstInNoInterface();
    if (method != null && !AopUtils.isAopProxy(bean) && Modifier.isFinal(type.getModifiers())) {
      refuse(method, "its class is final. " + OPEN);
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
