package io.memberlist.spring.internal.jobs;

import io.memberlist.spring.cluster.MemberlistCoordinator;
import io.memberlist.spring.cluster.RunOnCoordinator;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.beans.factory.config.EmbeddedValueResolver;
import org.springframework.beans.factory.support.AbstractBeanFactory;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.util.ClassUtils;

/**
 * Proxies beans so that their {@link RunOnCoordinator} methods run on only one instance, and
 * registers their jobs with the scheduler and the election.
 */
final class GuardedBeans {

  private final Supplier<MemberlistCoordinator> coordinator;
  private final @Nullable BeanFactory beans;
  private final ScheduledJobs jobs = new ScheduledJobs();
  private final JobWarnings warnings = new JobWarnings();
  private final EarlyProxies early = new EarlyProxies();
  private final Set<String> guardedNames = ConcurrentHashMap.newKeySet();
  private volatile boolean singletonsExist;
  private volatile boolean schedulerBegun;
  private volatile @Nullable ScheduledTaskRegistrar registrar;

  /**
   * Creates an instance. The first guarded bean may be a lazy one, which comes after the start.
   *
   * @param registrar null unless Spring has begun to schedule tasks
   */
  GuardedBeans(
      Supplier<MemberlistCoordinator> coordinator,
      @Nullable BeanFactory beans,
      boolean singletonsExist,
      @Nullable ScheduledTaskRegistrar registrar) {
    this.coordinator = coordinator;
    this.beans = beans;
    this.singletonsExist = singletonsExist;
    this.registrar = registrar;
    schedulerBegun = registrar != null;
  }

  Class<?> proxyType(Class<?> type, String beanName) {
    return GuardProxies.typeOf(type, beanName, guard(beanName, type), beans);
  }

  Object proxyEarly(Object bean, String beanName) {
    if (!(beans instanceof ConfigurableBeanFactory factory)) {
      return bean;
    }
    var proxy = proxy(bean, beanName);
    early.add(beanName, proxy, factory);
    return proxy;
  }

  /** Registers the methods and jobs of an initialized bean, and returns its proxy. */
  Object add(Object bean, String beanName) {
    var injected = early.swap(bean, beanName);
    var proxy = injected != null ? injected : proxy(bean, beanName);
    var shapes = new JobShapes(typeOf(bean));
    UnaryOperator<String> resolver = this::resolve;
    LifecycleMethods.check(beanName, shapes, beans);
    jobs.addMethods(beanName, shapes, resolver);
    warnings.check(beanName, shapes);
    // Skip a scoped proxy: Spring schedules its target instead, which is a separate bean.
    if (!(bean instanceof AopInfrastructureBean) && isSchedulingEnabled()) {
      jobs.add(beanName, proxy, shapes, resolver);
    }
    for (var method : shapes.guardedMethods()) {
      guardedNames.add(method.getName());
    }
    wrapSchedulerIfNeeded();
    enterElectionIfNeeded();
    return proxy;
  }

  private Object proxy(Object bean, String beanName) {
    var type = typeOf(bean);
    return GuardProxies.of(bean, type, beanName, guard(beanName, type), beans);
  }

  private static Class<?> typeOf(Object bean) {
    return ClassUtils.getUserClass(AopProxyUtils.ultimateTargetClass(bean));
  }

  private JobGuard guard(String beanName, Class<?> type) {
    return new JobGuard(beanName, type, this::runner, () -> schedulerBegun);
  }

  /** Returns the runner of jobs, which a test's mock of the coordinator lacks. */
  private Optional<JobRunner> runner() {
    return coordinator.get() instanceof NodeCoordinator real ? real.runner() : Optional.empty();
  }

  private boolean isSchedulingEnabled() {
    return beans instanceof ListableBeanFactory all
        && all.getBeanNamesForType(ScheduledAnnotationBeanPostProcessor.class, true, false).length
            > 0;
  }

  private String resolve(String text) {
    return beans instanceof ConfigurableBeanFactory factory && !text.isEmpty()
        ? Objects.requireNonNullElse(
            new EmbeddedValueResolver(factory).resolveStringValue(text), "")
        : text;
  }

  boolean hasScheduledMethods(Object bean) {
    return jobs.proxyOf(bean) != null;
  }

  /**
   * Cancels the bean's scheduled tasks. Older versions of Spring register them under the proxy, and
   * would not find them for the bean itself.
   */
  void remove(Object bean, String beanName) {
    var proxy = jobs.proxyOf(bean);
    if (proxy != null && beans instanceof AbstractBeanFactory factory) {
      for (var processor : factory.getBeanPostProcessors()) {
        if (processor instanceof ScheduledAnnotationBeanPostProcessor scheduling) {
          scheduling.postProcessBeforeDestruction(proxy, beanName);
        }
      }
    }
    jobs.remove(bean);
    if (registrar != null && registrar.getScheduler() instanceof JobScheduler scheduler) {
      scheduler.forgetCancelled();
    }
  }

  /** Enters the election before the node starts. */
  void singletonsExist() {
    singletonsExist = true;
    enterElectionIfNeeded();
  }

  private void enterElectionIfNeeded() {
    if (singletonsExist && !guardedNames.isEmpty()) {
      runner().ifPresent(jobs::announceWith);
    }
  }

  void schedulerBegins(ScheduledTaskRegistrar tasks) {
    registrar = tasks;
    wrapSchedulerIfNeeded();
    jobs.schedulerBegins(tasks);
    schedulerBegun = true;
  }

  /**
   * Wraps the scheduler, so that guarded methods can tell scheduled calls from others. This also
   * works for lazy and refresh-scoped beans, which are created after the registrar is configured:
   * Spring schedules their jobs only after they have been added here.
   */
  private synchronized void wrapSchedulerIfNeeded() {
    var tasks = registrar;
    if (tasks == null || guardedNames.isEmpty()) {
      return;
    }
    var scheduler = tasks.getScheduler();
    if (scheduler != null && !(scheduler instanceof JobScheduler)) {
      jobs.observeWith(tasks);
      tasks.setTaskScheduler(
          new JobScheduler(scheduler, guardedNames::contains, jobs, jobs::fireOn));
    }
  }

  /** Withdraws the jobs from the coordinator, which outlives a child context. */
  void close() {
    jobs.close();
  }
}
