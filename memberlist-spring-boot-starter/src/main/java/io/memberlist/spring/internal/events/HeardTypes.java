package io.memberlist.spring.internal.events;

import io.memberlist.spring.cluster.ClusterEvent;
import io.memberlist.spring.cluster.ReceivedClusterEvent;
import io.memberlist.spring.event.MemberlistEvent;
import io.memberlist.spring.internal.BeanClasses;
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
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.util.ClassUtils;

/**
 * The types of cluster events that listeners of an application hear, by the declarations of its
 * beans; none is made for it.
 */
public final class HeardTypes {

  private final Set<Class<?>> types = new LinkedHashSet<>();
  private final Map<AbstractApplicationContext, Integer> listenerCounts = new HashMap<>();
  private final Map<String, List<ResolvableType>> transactional = new TreeMap<>();
  private boolean open;

  /**
   * Looks at all beans, also at those of parents, which hear the same events; of a context also at
   * listeners that are no beans.
   */
  public HeardTypes(@Nullable BeanFactory beans) {
    for (var next = beans;
        next instanceof HierarchicalBeanFactory each;
        next = each.getParentBeanFactory()) {
      if (each instanceof AbstractApplicationContext context) {
        listenerCounts.put(context, context.getApplicationListeners().size());
        context.getApplicationListeners().stream()
            .map(Object::getClass)
            .filter(type -> !isOfSpring(type) && type != LocalOnlyWarning.class)
            .forEach(type -> hearAs(ResolvableType.forClass(type)));
      }
      var all = each instanceof ConfigurableApplicationContext c ? c.getBeanFactory() : each;
      if (all instanceof ConfigurableListableBeanFactory known) {
        known.getBeanNamesIterator().forEachRemaining(name -> look(known, name));
      }
    }
  }

  /** Those that are named. */
  public Set<Class<?>> types() {
    return types;
  }

  /** Whether some listener hears more than its declaration names, such as every object. */
  public boolean open() {
    return open;
  }

  /** The events of each method that runs only in a transaction, by {@code Class.method}. */
  Map<String, List<ResolvableType>> transactional() {
    return transactional;
  }

  /** Whether listeners have been added or removed since this instance was created. */
  public boolean isOutdated() {
    return listenerCounts.entrySet().stream()
        .anyMatch(each -> each.getKey().getApplicationListeners().size() != each.getValue());
  }

  private void look(ConfigurableListableBeanFactory beans, String name) {
    try {
      look(beans, name, BeanClasses.of(beans, name));
    } catch (RuntimeException | LinkageError e) {
      // of a bean that needs a missing library, for example, nothing can be said
    }
  }

  private void look(ConfigurableListableBeanFactory beans, String name, @Nullable Class<?> type) {
    if (type == null || isOfSpring(type)) {
      return;
    }
    if (ApplicationListener.class.isAssignableFrom(type)) {
      hearAs(
          type.isSynthetic() && beans.containsBeanDefinition(name)
              ? beans.getMergedBeanDefinition(name).getResolvableType() // a lambda says nothing
              : ResolvableType.forClass(type));
    }
    if (AnnotationUtils.isCandidateClass(type, EventListener.class)) {
      MethodIntrospector.selectMethods(
              type,
              (MetadataLookup<EventListener>)
                  method -> AnnotatedElementUtils.findMergedAnnotation(method, EventListener.class))
          .forEach((method, listener) -> look(type, method, listener));
    }
  }

  private void hearAs(ResolvableType listener) {
    hear(listener.as(ApplicationListener.class).getGeneric());
  }

  private void look(Class<?> type, Method method, EventListener listener) {
    var events =
        listener.classes().length == 0 && method.getParameterCount() == 1
            ? List.of(ResolvableType.forMethodParameter(method, 0, type))
            : Stream.of(listener.classes()).map(ResolvableType::forClass).toList();
    events.forEach(this::hear);
    // @TransactionalEventListener overrides this attribute with its fallbackExecution.
    if (!listener.defaultExecution()) {
      var name = ClassUtils.getUserClass(type).getSimpleName() + "." + method.getName();
      transactional.computeIfAbsent(name, any -> new ArrayList<>()).addAll(events);
    }
  }

  private void hear(ResolvableType event) {
    var type = event.toClass();
    if (type == ReceivedClusterEvent.class || type == PayloadApplicationEvent.class) {
      hear(event.getGeneric());
      return;
    }
    if (type.isAnnotationPresent(ClusterEvent.class)) {
      types.add(type);
    }
    if (type.isSealed()) {
      for (var each : type.getPermittedSubclasses()) {
        hear(ResolvableType.forClass(each));
      }
    } else {
      open |=
          !Modifier.isFinal(type.getModifiers())
              && !MemberlistEvent.class.isAssignableFrom(type)
              && (type == ApplicationEvent.class || !isOfSpring(type));
    }
  }

  /**
   * The samples of Spring are applications like any other, and the lambda of {@code
   * ApplicationListener.forPayload} listens for an application.
   */
  public static boolean isOfSpring(Class<?> type) {
    var name = type.getName();
    return name.startsWith("org.springframework.")
        && !name.startsWith("org.springframework.samples.")
        && !name.startsWith(ApplicationListener.class.getName() + "$$");
  }
}
