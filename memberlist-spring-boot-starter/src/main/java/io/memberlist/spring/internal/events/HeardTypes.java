package io.memberlist.spring.internal.events;

import io.memberlist.spring.cluster.ClusterEvent;
import io.memberlist.spring.cluster.ReceivedClusterEvent;
import io.memberlist.spring.event.MemberlistEvent;
import io.memberlist.spring.internal.beans.BeanClasses;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.HierarchicalBeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.event.EventListener;
import org.springframework.context.support.AbstractApplicationContext;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.MethodIntrospector.MetadataLookup;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;

/**
 * Finds the types of cluster events that an application listens for, from the declarations of its
 * beans. It creates no bean.
 */
public final class HeardTypes {

  private final Set<Class<?>> types = new LinkedHashSet<>();
  private final Set<Class<?>> listeners = new LinkedHashSet<>();
  private final Map<AbstractApplicationContext, Integer> listenerCounts = new HashMap<>();
  private final Map<String, List<ResolvableType>> transactional = new TreeMap<>();
  private final Map<Class<?>, Boolean> marksListener = new HashMap<>();
  private boolean open;

  /**
   * Inspects the beans of the factory and of its parents, which receive the same events. For a
   * context, it also inspects listeners that are not beans.
   */
  public HeardTypes(@Nullable BeanFactory beans) {
    for (var next = beans;
        next instanceof HierarchicalBeanFactory each;
        next = each.getParentBeanFactory()) {
      if (each instanceof AbstractApplicationContext context) {
        listenerCounts.put(context, context.getApplicationListeners().size());
        List.copyOf(context.getApplicationListeners()).stream()
            .map(Object::getClass)
            .filter(type -> !isOfSpring(type) && type != LocalOnlyWarning.class)
            .forEach(type -> hearAs(type, ResolvableType.forClass(type)));
      }
      var all = each instanceof ConfigurableApplicationContext c ? c.getBeanFactory() : each;
      if (all instanceof ConfigurableListableBeanFactory known) {
        known.getBeanNamesIterator().forEachRemaining(name -> look(known, name));
      }
    }
  }

  /** Returns the cluster event types that listeners declare, directly or by a sealed supertype. */
  public Set<Class<?>> types() {
    return types;
  }

  /** Returns the classes of the listeners that declare one of the {@link #types}. */
  Set<Class<?>> listeners() {
    return listeners;
  }

  /**
   * Returns whether a listener may also accept other types, as a listener for {@code Object} does.
   */
  boolean open() {
    return open;
  }

  /**
   * Returns the event types of each listener that runs only in a transaction, keyed by {@code
   * Class.method}.
   */
  Map<String, List<ResolvableType>> transactional() {
    return transactional;
  }

  /** Returns whether the number of listeners has changed since this object was created. */
  boolean isOutdated() {
    return listenerCounts.entrySet().stream()
        .anyMatch(each -> each.getKey().getApplicationListeners().size() != each.getValue());
  }

  private void look(ConfigurableListableBeanFactory beans, String name) {
    try {
      look(beans, name, BeanClasses.of(beans, name));
    } catch (RuntimeException | LinkageError _) {
      // Skip a bean that cannot be inspected, for example because a library is missing.
    }
  }

  private void look(ConfigurableListableBeanFactory beans, String name, @Nullable Class<?> type) {
    if (type == null || isOfSpring(type)) {
      return;
    }
    if (ApplicationListener.class.isAssignableFrom(type)) {
      hearAs(
          type,
          type.isSynthetic() && beans.containsBeanDefinition(name)
              ? beans.getMergedBeanDefinition(name).getResolvableType() // lambdas lose generics
              : ResolvableType.forClass(type));
    }
    if (declaresListener(type)) {
      MethodIntrospector.selectMethods(
              type,
              (MetadataLookup<EventListener>)
                  method -> AnnotatedElementUtils.findMergedAnnotation(method, EventListener.class))
          .forEach((method, listener) -> look(type, method, listener));
    }
  }

  /** Spares most beans Spring's search for merged annotations, because every start comes here. */
  private boolean declaresListener(@Nullable Class<?> type) {
    if (type == null || type.getName().startsWith("java.")) {
      return false;
    }
    for (var method : type.getDeclaredMethods()) {
      for (var annotation : method.getDeclaredAnnotations()) {
        if (marksListener.computeIfAbsent(annotation.annotationType(), HeardTypes::marksListener)) {
          return true;
        }
      }
    }
    for (var each : type.getInterfaces()) {
      if (declaresListener(each)) {
        return true;
      }
    }
    return declaresListener(type.getSuperclass());
  }

  private static boolean marksListener(Class<?> annotation) {
    return annotation == EventListener.class
        || AnnotatedElementUtils.isAnnotated(annotation, EventListener.class);
  }

  private void hearAs(Class<?> type, ResolvableType listener) {
    hear(type, listener.as(ApplicationListener.class).getGeneric());
  }

  private void look(Class<?> type, Method method, EventListener listener) {
    var events =
        listener.classes().length == 0 && method.getParameterCount() == 1
            ? List.of(ResolvableType.forMethodParameter(method, 0, type))
            : Stream.of(listener.classes()).map(ResolvableType::forClass).toList();
    events.forEach(event -> hear(type, event));
    // defaultExecution is false for a @TransactionalEventListener without fallbackExecution.
    if (!listener.defaultExecution()) {
      var name = ClassUtils.getUserClass(type).getSimpleName() + "." + method.getName();
      transactional.computeIfAbsent(name, any -> new ArrayList<>()).addAll(events);
    }
  }

  private void hear(Class<?> listener, ResolvableType event) {
    var type = event.toClass();
    if (type == ReceivedClusterEvent.class || type == PayloadApplicationEvent.class) {
      hear(listener, event.getGeneric());
      return;
    }
    if (type.isAnnotationPresent(ClusterEvent.class)) {
      types.add(type);
      listeners.add(ClassUtils.getUserClass(listener));
    }
    if (type.isSealed()) {
      for (var each : type.getPermittedSubclasses()) {
        hear(listener, ResolvableType.forClass(each));
      }
    } else {
      open |=
          !Modifier.isFinal(type.getModifiers())
              && !MemberlistEvent.class.isAssignableFrom(type)
              && (type == ApplicationEvent.class || !isOfSpring(type));
    }
  }

  /**
   * Returns whether a class belongs to Spring itself. Spring's sample applications do not count,
   * nor does the lambda of {@code ApplicationListener.forPayload}, which wraps an application's
   * listener.
   */
  public static boolean isOfSpring(Class<?> type) {
    var name = type.getName();
    return name.startsWith("org.springframework.")
        && !name.startsWith("org.springframework.samples.")
        && !name.startsWith(ApplicationListener.class.getName() + "$$");
  }
}
