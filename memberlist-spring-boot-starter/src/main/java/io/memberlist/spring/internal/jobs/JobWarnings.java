package io.memberlist.spring.internal.jobs;

import io.memberlist.spring.cluster.RunOnCoordinator;
import io.memberlist.spring.event.MemberlistEvent;
import io.memberlist.spring.event.NodeFailedEvent;
import java.lang.reflect.Method;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.core.annotation.AnnotatedElementUtils;

/** Warns of guarded methods that will not run as their author probably expects. */
final class JobWarnings {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.coordinator");

  /** A bean may be created many times, but each method and each name is warned of once. */
  private final Set<Object> reported = ConcurrentHashMap.newKeySet();

  void check(String beanName, JobShapes shapes, @Nullable BeanFactory beans) {
    var callbacks = callbacks(beanName, shapes.type(), beans);
    for (var method : shapes.guardedMethods()) {
      var warning = warningOf(method, callbacks);
      if (warning != null && reported.add(method)) {
        log.warn("{} {}", RunOnCoordinatorPostProcessor.name(method), warning);
      }
      warnOfPlaceholder(beanName, method);
    }
  }

  private static @Nullable String warningOf(Method method, Set<String> callbacks) {
    List<Class<?>> events =
        DirectCalls.isCalledOnEveryInstance(method) ? JobShapes.eventTypes(method) : List.of();
    if (events.stream().anyMatch(RunOnCoordinatorPostProcessor::isClusterEvent)) {
      return "listens to a cluster event and has @RunOnCoordinator, so events are handled nowhere"
          + " or twice whenever the coordinator changes, as in every rollout. To handle each"
          + " once, publish an ordinary Spring event for it, and remove @RunOnCoordinator";
    }
    // The next run of a scheduled method makes up for a lost event.
    if (!JobShapes.isScheduled(method) && events.stream().anyMatch(JobWarnings::isDeparture)) {
      return "has @RunOnCoordinator, so it runs nowhere when the member that fails is the"
          + " coordinator. Instead, compare your records with Memberlist.members() in a"
          + " @Scheduled method with @RunOnCoordinator";
    }
    if (method.getParameterCount() == 0 && callbacks.contains(method.getName())) {
      return "has @RunOnCoordinator, but runs on every instance that starts or stops, because"
          + " Spring calls an init or destroy method, such as one with @PostConstruct or"
          + " @PreDestroy, without the proxy. Remove that call, or make the work safe to"
          + " repeat and call it from a separate init or destroy method";
    }
    return null;
  }

  private static boolean isDeparture(Class<?> event) {
    return MemberlistEvent.class.isAssignableFrom(event)
        && event.isAssignableFrom(NodeFailedEvent.class);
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

  /**
   * Warns of a placeholder in a job's name. The name is used literally, because instances that
   * disagree on a job's name would each run their own job.
   */
  private void warnOfPlaceholder(String beanName, Method method) {
    var guard = AnnotatedElementUtils.findMergedAnnotation(method, RunOnCoordinator.class);
    var name = guard == null ? "" : guard.name();
    if ((name.contains("${") || name.contains("#{")) && reported.add(name)) {
      log.warn(
          "The name in @RunOnCoordinator of bean '{}' is not resolved, so the job is called '{}'."
              + " Use a constant. The renamed job is a new one, which runs beside the old one"
              + " during that rollout",
          beanName,
          name);
    }
  }
}
