package io.memberlist.spring.cluster;

import io.memberlist.Internal;
import io.memberlist.spring.event.MemberlistEvent;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.framework.autoproxy.AbstractBeanFactoryAwareAdvisingPostProcessor;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.annotation.AnnotationMatchingPointcut;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.BeanFactoryAware;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.Ordered;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.core.task.TaskExecutor;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.config.TaskManagementConfigUtils;
import org.springframework.util.ClassUtils;

/**
 * Proxies beans so that {@link RunOnCoordinator} methods run only on the coordinator. Because it
 * sees every bean at startup, it skips Spring's own classes and sets up proxying lazily.
 *
 * @hidden
 */
@Internal
public final class RunOnCoordinatorPostProcessor
    implements BeanPostProcessor, BeanFactoryAware, Ordered {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.coordinator");

  private final Supplier<MemberlistCoordinator> coordinator;

  /** Missing annotation processors that have already been reported. */
  private final Set<String> missing = new HashSet<>();

  private @Nullable BeanFactory beans;
  private @Nullable Proxies proxies;

  /** Creates a post-processor that looks up the coordinator lazily and checks it on each call. */
  public RunOnCoordinatorPostProcessor(Supplier<MemberlistCoordinator> coordinator) {
    this.coordinator = coordinator;
  }

  @Override
  public void setBeanFactory(BeanFactory beans) {
    this.beans = beans;
  }

  /** Returns the lowest precedence, like the processors of other proxy-based annotations. */
  @Override
  public int getOrder() {
    return LOWEST_PRECEDENCE;
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String beanName) {
    return isGuarded(bean) ? proxies().postProcessAfterInitialization(bean, beanName) : bean;
  }

  private synchronized Proxies proxies() {
    if (proxies == null) {
      proxies = new Proxies(this::proceedOnCoordinator, beans);
    }
    return proxies;
  }

  private boolean isGuarded(Object bean) {
    if (isOfSpring(bean.getClass())) {
      return false;
    }
    var type = AopProxyUtils.ultimateTargetClass(bean);
    boolean guarded = false;
    for (Class<?> each = type; each != null && !isOfSpring(each); each = each.getSuperclass()) {
      guarded |= hasGuard(each);
    }
    for (var each : ClassUtils.getAllInterfacesForClassAsSet(type)) {
      guarded |= !isOfSpring(each) && hasGuard(each);
    }
    return guarded;
  }

  private static boolean isOfSpring(Class<?> type) {
    return type.getName().startsWith("java.") || HeardTypes.isOfSpring(type);
  }

  private boolean hasGuard(Class<?> type) {
    boolean guarded = false;
    for (var method : type.getDeclaredMethods()) {
      if (method.isAnnotationPresent(RunOnCoordinator.class)) {
        guarded = true;
        if (method.getAnnotationsByType(Scheduled.class).length > 0
            && isMissing(TaskManagementConfigUtils.SCHEDULED_ANNOTATION_PROCESSOR_BEAN_NAME)) {
          log.warn(
              "{} never runs: @Scheduled does nothing without @EnableScheduling", name(method));
        }
      } else if (method.isAnnotationPresent(Async.class)
          && Arrays.stream(method.getParameterTypes())
              .anyMatch(RunOnCoordinatorPostProcessor::isOurs)
          && isMissing(TaskManagementConfigUtils.ASYNC_ANNOTATION_PROCESSOR_BEAN_NAME)) {
        log.warn("{} blocks other events: @Async does nothing without @EnableAsync", name(method));
      }
    }
    return guarded;
  }

  private static boolean isOurs(Class<?> event) {
    return MemberlistEvent.class.isAssignableFrom(event)
        || event == ReceivedClusterEvent.class
        || event.isAnnotationPresent(ClusterEvent.class);
  }

  private synchronized boolean isMissing(String processor) {
    return beans != null && !beans.containsBean(processor) && missing.add(processor);
  }

  private static String name(Method method) {
    return method.getDeclaringClass().getSimpleName() + "." + method.getName();
  }

  private @Nullable Object proceedOnCoordinator(MethodInvocation invocation) throws Throwable {
    var call = // of one method of one bean with equal arguments
        List.of(
            System.identityHashCode(invocation.getThis()),
            invocation.getMethod(),
            Arrays.asList(invocation.getArguments()));
    boolean now = coordinator.get().allows(call, () -> makeUpFor(call, invocation));
    return now ? invocation.proceed() : null;
  }

  /** Runs a deferred call, on the application's task scheduler if it has one. */
  private void makeUpFor(Object call, MethodInvocation invocation) {
    var scheduler = beans == null ? null : beans.getBeanProvider(TaskScheduler.class).getIfUnique();
    TaskExecutor executor =
        scheduler instanceof TaskExecutor own ? own : new SimpleAsyncTaskExecutor("late-");
    executor.execute(
        () -> {
          try {
            invocation.proceed();
          } catch (Throwable e) {
            log.error("{} failed", invocation.getMethod(), e);
          } finally {
            coordinator.get().madeUpFor(call);
          }
        });
  }

  private static final class Proxies extends AbstractBeanFactoryAwareAdvisingPostProcessor {

    private static final long serialVersionUID = 1L;

    Proxies(MethodInterceptor guard, @Nullable BeanFactory beans) {
      setBeforeExistingAdvisors(true);
      advisor =
          new DefaultPointcutAdvisor(
              AnnotationMatchingPointcut.forMethodAnnotation(RunOnCoordinator.class), guard);
      if (beans != null) {
        setBeanFactory(beans);
      }
    }
  }
}
