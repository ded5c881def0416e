package io.memberlist.spring.internal.jobs;

import io.memberlist.spring.cluster.ClusterEvent;
import io.memberlist.spring.cluster.MemberlistCoordinator;
import io.memberlist.spring.cluster.ReceivedClusterEvent;
import io.memberlist.spring.cluster.RunOnCoordinator;
import io.memberlist.spring.event.MemberlistEvent;
import io.memberlist.spring.internal.events.HeardTypes;
import java.io.IOException;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.BeanFactoryAware;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.DestructionAwareBeanPostProcessor;
import org.springframework.beans.factory.config.SmartInstantiationAwareBeanPostProcessor;
import org.springframework.beans.factory.support.MergedBeanDefinitionPostProcessor;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.core.Ordered;
import org.springframework.core.type.classreading.SimpleMetadataReaderFactory;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.AsyncAnnotationBeanPostProcessor;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.util.ClassUtils;

/**
 * Finds the beans with {@link RunOnCoordinator} methods, and hands them to {@link GuardedBeans}. It
 * sees every bean of every application, so it skips Spring's own classes.
 */
final class RunOnCoordinatorPostProcessor
    implements BeanPostProcessor,
        SmartInstantiationAwareBeanPostProcessor,
        DestructionAwareBeanPostProcessor,
        MergedBeanDefinitionPostProcessor,
        BeanFactoryAware,
        Ordered,
        SmartInitializingSingleton,
        DisposableBean {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.coordinator");

  private final Supplier<MemberlistCoordinator> coordinator;

  /**
   * The post-processors for {@code @Scheduled} or {@code @Async} that were already reported as
   * missing.
   */
  private final Set<Class<?>> missing = new HashSet<>();

  private @Nullable BeanFactory beans;

  /** Null until a bean has a guarded method. */
  private volatile @Nullable GuardedBeans guarded;

  private boolean singletonsExist;
  private @Nullable ScheduledTaskRegistrar registrar;

  /** Creates a post-processor that looks up the coordinator only when it is needed. */
  RunOnCoordinatorPostProcessor(Supplier<MemberlistCoordinator> coordinator) {
    this.coordinator = coordinator;
  }

  @Override
  public void setBeanFactory(BeanFactory beans) {
    this.beans = beans;
  }

  /**
   * Places this processor directly before the one for {@code @Scheduled}. Spring runs those that
   * are a {@link MergedBeanDefinitionPostProcessor} after all others, so this one sees the proxy of
   * {@code @Async} wherever that is enabled, and the scheduler gets the guarded proxy.
   */
  @Override
  public int getOrder() {
    return LOWEST_PRECEDENCE - 1;
  }

  @Override
  public void postProcessMergedBeanDefinition(
      RootBeanDefinition definition, Class<?> type, String beanName) {}

  /**
   * Generates the proxy's class during AOT processing, because a native image cannot do that at run
   * time.
   */
  @Override
  public Class<?> determineBeanType(Class<?> type, String beanName) {
    return isGuarded(type) ? guarded().proxyType(type, beanName) : type;
  }

  /** Proxies a bean early if a circular reference injects it before it is initialized. */
  @Override
  public Object getEarlyBeanReference(Object bean, String beanName) {
    return needsGuard(bean) ? guarded().proxyEarly(bean, beanName) : bean;
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String beanName) {
    return needsGuard(bean) ? guarded().add(bean, beanName) : bean;
  }

  @Override
  public boolean requiresDestruction(Object bean) {
    var known = guarded;
    return known != null && known.hasScheduledMethods(bean);
  }

  @Override
  public void postProcessBeforeDestruction(Object bean, String beanName) {
    guarded().remove(bean, beanName);
  }

  @Override
  public void afterSingletonsInstantiated() {
    GuardedBeans known;
    synchronized (this) {
      singletonsExist = true;
      known = guarded;
    }
    if (known != null) {
      known.singletonsExist();
    }
  }

  @Override
  public void destroy() {
    var known = guarded;
    if (known != null) {
      known.close();
    }
  }

  /** Is called when Spring is about to schedule the application's tasks. */
  void configureTasks(ScheduledTaskRegistrar tasks) {
    GuardedBeans known;
    synchronized (this) {
      registrar = tasks;
      known = guarded;
    }
    if (known != null) {
      known.schedulerBegins(tasks);
    }
  }

  private synchronized GuardedBeans guarded() {
    var known = guarded;
    if (known == null) {
      known = new GuardedBeans(coordinator, beans, singletonsExist, registrar);
      guarded = known;
    }
    return known;
  }

  private boolean needsGuard(Object bean) {
    return !isOfSpring(bean.getClass()) && isGuarded(AopProxyUtils.ultimateTargetClass(bean));
  }

  private boolean isGuarded(Class<?> type) {
    if (isOfSpring(type)) {
      return false;
    }
    boolean found = false;
    for (Class<?> each = type; each != null && !isOfSpring(each); each = each.getSuperclass()) {
      found |= hasGuard(each);
    }
    for (var each : ClassUtils.getAllInterfacesForClassAsSet(type)) {
      found |= !isOfSpring(each) && hasGuard(each);
    }
    return found;
  }

  private static boolean isOfSpring(Class<?> type) {
    return type.getName().startsWith("java.") || HeardTypes.isOfSpring(type);
  }

  private boolean hasGuard(Class<?> type) {
    boolean found = false;
    for (var method : declaredMethods(type)) {
      if (method.isAnnotationPresent(RunOnCoordinator.class)) {
        found = true;
        if (method.getAnnotationsByType(Scheduled.class).length > 0
            && isMissing(ScheduledAnnotationBeanPostProcessor.class)) {
          log.warn(
              "{} never runs on this instance: @Scheduled does nothing without @EnableScheduling",
              name(method));
        }
      } else if (method.isAnnotationPresent(Async.class)
          && Arrays.stream(method.getParameterTypes())
              .anyMatch(RunOnCoordinatorPostProcessor::isOurs)
          && isMissing(AsyncAnnotationBeanPostProcessor.class)) {
        log.warn("{} blocks other events: @Async does nothing without @EnableAsync", name(method));
      }
    }
    return found;
  }

  /**
   * Returns the type's methods, or none if their signatures refer to a missing class. That can
   * happen for a {@code FactoryBean}'s product, which Spring does not inspect. Throws instead if
   * one of those methods has {@link RunOnCoordinator}.
   */
  private static Method[] declaredMethods(Class<?> type) {
    try {
      return type.getDeclaredMethods();
    } catch (LinkageError e) {
      if (hasGuardInClassFile(type)) {
        throw new IllegalStateException(
            "@RunOnCoordinator needs a proxy of %s, whose methods mention a class that cannot be loaded."
                .formatted(type.getName()),
            e);
      }
      return new Method[0];
    }
  }

  private static boolean hasGuardInClassFile(Class<?> type) {
    try {
      return new SimpleMetadataReaderFactory(type.getClassLoader())
          .getMetadataReader(type.getName())
          .getAnnotationMetadata()
          .hasAnnotatedMethods(RunOnCoordinator.class.getName());
    } catch (IOException _) {
      return false; // A generated class has no file.
    }
  }

  private static boolean isOurs(Class<?> event) {
    return MemberlistEvent.class.isAssignableFrom(event) || isClusterEvent(event);
  }

  static boolean isClusterEvent(Class<?> event) {
    return event == ReceivedClusterEvent.class
        || event.isAnnotationPresent(ClusterEvent.class)
        || (event.isSealed()
            && Arrays.stream(event.getPermittedSubclasses())
                .anyMatch(RunOnCoordinatorPostProcessor::isClusterEvent));
  }

  /**
   * Returns true the first time that a post-processor is found missing. It is looked up by type,
   * because the bean names differ between Spring 6 and 7.
   */
  private synchronized boolean isMissing(Class<?> processor) {
    return beans instanceof ListableBeanFactory all
        && all.getBeanNamesForType(processor, true, false).length == 0
        && missing.add(processor);
  }

  static String name(Method method) {
    return method.getDeclaringClass().getSimpleName() + "." + method.getName();
  }
}
