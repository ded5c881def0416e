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
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.BeanFactoryAware;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.DestructionAwareBeanPostProcessor;
import org.springframework.beans.factory.config.EmbeddedValueResolver;
import org.springframework.beans.factory.config.SmartInstantiationAwareBeanPostProcessor;
import org.springframework.beans.factory.support.AbstractBeanFactory;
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
 * Proxies beans so that {@link RunOnCoordinator} methods run on only one instance. Because it sees
 * every bean at startup, it skips Spring's own classes and sets up proxying lazily.
 */
final class RunOnCoordinatorPostProcessor
    implements BeanPostProcessor,
        SmartInstantiationAwareBeanPostProcessor,
        DestructionAwareBeanPostProcessor,
        MergedBeanDefinitionPostProcessor,
        BeanFactoryAware,
        Ordered,
        SmartInitializingSingleton {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.coordinator");

  private final Supplier<MemberlistCoordinator> coordinator;

  /**
   * The post-processors for {@code @Scheduled} or {@code @Async} that were already reported as
   * missing.
   */
  private final Set<Class<?>> missing = new HashSet<>();

  /**
   * The methods that were already warned about. A bean may be created many times, but each warning
   * is logged once.
   */
  private final Set<Method> reported = ConcurrentHashMap.newKeySet();

  private final Set<String> reportedNames = ConcurrentHashMap.newKeySet();
  private final Set<String> guardedNames = ConcurrentHashMap.newKeySet();
  private volatile @Nullable ScheduledJobs jobs;
  private volatile @Nullable EarlyProxies early;
  private volatile boolean singletonsExist;
  private volatile boolean schedulerBegun;
  private @Nullable BeanFactory beans;
  private volatile @Nullable ScheduledTaskRegistrar registrar;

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
    return isGuarded(type)
        ? GuardProxies.typeOf(type, beanName, guard(beanName, type), beans)
        : type;
  }

  private JobGuard guard(String beanName, Class<?> type) {
    return new JobGuard(beanName, type, this::runner, () -> schedulerBegun);
  }

  /** Returns the runner of jobs, which a test's mock of the coordinator lacks. */
  private Optional<JobRunner> runner() {
    return coordinator.get() instanceof NodeCoordinator real ? real.runner() : Optional.empty();
  }

  /** Proxies a bean early if a circular reference injects it before it is initialized. */
  @Override
  public Object getEarlyBeanReference(Object bean, String beanName) {
    if (!needsGuard(bean) || !(beans instanceof ConfigurableBeanFactory factory)) {
      return bean;
    }
    var proxy = proxy(bean, beanName);
    earlyProxies().add(beanName, proxy, factory);
    return proxy;
  }

  private synchronized EarlyProxies earlyProxies() {
    var known = early;
    if (known == null) {
      known = new EarlyProxies();
      early = known;
    }
    return known;
  }

  private boolean needsGuard(Object bean) {
    return !isOfSpring(bean.getClass()) && isGuarded(AopProxyUtils.ultimateTargetClass(bean));
  }

  private static Class<?> typeOf(Object bean) {
    return ClassUtils.getUserClass(AopProxyUtils.ultimateTargetClass(bean));
  }

  private Object proxy(Object bean, String beanName) {
    var type = typeOf(bean);
    return GuardProxies.of(bean, type, beanName, guard(beanName, type), beans);
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String beanName) {
    if (!needsGuard(bean)) {
      return bean;
    }
    var known = early;
    var injected = known == null ? null : known.swap(bean, beanName);
    var proxy = injected != null ? injected : proxy(bean, beanName);
    var shapes = new JobShapes(typeOf(bean));
    jobs().addMethods(beanName, shapes, this::resolve);
    warnOfClusterListeners(shapes);
    warnOfDepartureListeners(shapes);
    warnOfCallbacks(beanName, shapes);
    warnOfPlaceholders(beanName, shapes);
    // Skip a scoped proxy: Spring schedules its target instead, which is a separate bean.
    if (!(bean instanceof AopInfrastructureBean) && isSchedulingEnabled()) {
      jobs().add(beanName, proxy, shapes, this::resolve);
    }
    guardedNames.addAll(shapes.guardedNames());
    wrapSchedulerIfNeeded();
    enterElectionIfNeeded();
    return proxy;
  }

  private void warnOfClusterListeners(JobShapes shapes) {
    for (var method : shapes.guardedListeners(RunOnCoordinatorPostProcessor::isClusterEvent)) {
      if (reported.add(method)) {
        log.warn(
            "{} listens to a cluster event and has @RunOnCoordinator, so events are handled nowhere"
                + " or twice whenever the coordinator changes, as in every rollout. To handle each"
                + " once, publish an ordinary Spring event for it, and remove @RunOnCoordinator",
            name(method));
      }
    }
  }

  private void warnOfDepartureListeners(JobShapes shapes) {
    for (var method : shapes.guardedDepartureListeners()) {
      if (reported.add(method)) {
        log.warn(
            "{} has @RunOnCoordinator, so it runs nowhere when the member that fails is the"
                + " coordinator. Instead, compare your records with Memberlist.members() in a"
                + " @Scheduled method with @RunOnCoordinator",
            name(method));
      }
    }
  }

  private void warnOfCallbacks(String beanName, JobShapes shapes) {
    if (beans instanceof ConfigurableListableBeanFactory all
        && all.containsBeanDefinition(beanName)
        && all.getMergedBeanDefinition(beanName) instanceof RootBeanDefinition definition) {
      for (var method : shapes.guardedCallbacks(definition)) {
        if (reported.add(method)) {
          log.warn(
              "{} has @RunOnCoordinator, but runs on every instance that starts or stops, because"
                  + " Spring calls an init or destroy method, such as one with @PostConstruct or"
                  + " @PreDestroy, without the proxy. Remove that call, or make the work safe to"
                  + " repeat and call it from a separate init or destroy method",
              name(method));
        }
      }
    }
  }

  /**
   * Warns of placeholders in job names. The name is used literally, because instances that disagree
   * on a job's name would each run their own job.
   */
  private void warnOfPlaceholders(String beanName, JobShapes shapes) {
    for (var name : shapes.unresolvedNames()) {
      if (reportedNames.add(name)) {
        log.warn(
            "The name in @RunOnCoordinator of bean '{}' is not resolved, so the job is called '{}'."
                + " Use a constant. The renamed job is a new one, which runs beside the old one"
                + " during that rollout",
            beanName,
            name);
      }
    }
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

  @Override
  public boolean requiresDestruction(Object bean) {
    var known = jobs;
    return known != null && known.proxyOf(bean) != null;
  }

  /**
   * Cancels the bean's scheduled tasks. Older versions of Spring register them under the proxy, and
   * would not find them for the bean itself.
   */
  @Override
  public void postProcessBeforeDestruction(Object bean, String beanName) {
    var proxy = jobs().proxyOf(bean);
    if (proxy != null && beans instanceof AbstractBeanFactory factory) {
      for (var processor : factory.getBeanPostProcessors()) {
        if (processor instanceof ScheduledAnnotationBeanPostProcessor scheduling) {
          scheduling.postProcessBeforeDestruction(proxy, beanName);
        }
      }
    }
    jobs().remove(bean);
    if (registrar != null && registrar.getScheduler() instanceof CronScheduler scheduler) {
      scheduler.forgetCancelled();
    }
  }

  /**
   * Enters the election before the node starts, if a bean created so far has a {@link
   * RunOnCoordinator} method.
   */
  @Override
  public void afterSingletonsInstantiated() {
    singletonsExist = true;
    enterElectionIfNeeded();
  }

  private void enterElectionIfNeeded() {
    if (singletonsExist && !guardedNames.isEmpty()) {
      runner().ifPresent(jobs()::announceWith);
    }
  }

  /**
   * Wraps the scheduler, so that {@link RunOnCoordinator} methods can tell scheduled calls from
   * others. The scheduler stays unwrapped until a bean has such a method.
   */
  void configureTasks(ScheduledTaskRegistrar tasks) {
    synchronized (this) {
      registrar = tasks;
    }
    wrapSchedulerIfNeeded();
    var known = jobs;
    if (known != null) {
      known.schedulerBegins(tasks);
    }
    schedulerBegun = true;
  }

  /**
   * Wraps the scheduler once a bean has a {@link RunOnCoordinator} method. This also works for lazy
   * and refresh-scoped beans, which are created after the registrar is configured: Spring schedules
   * their jobs only after this processor has seen them.
   */
  private synchronized void wrapSchedulerIfNeeded() {
    if (registrar == null || guardedNames.isEmpty()) {
      return;
    }
    var scheduler = registrar.getScheduler();
    if (scheduler != null && !(scheduler instanceof CronScheduler)) {
      jobs().observeWith(registrar);
      registrar.setTaskScheduler(
          new CronScheduler(scheduler, guardedNames::contains, jobs(), this::offerJobs));
    }
  }

  private void offerJobs(CronScheduler scheduler) {
    if (coordinator.get() instanceof NodeCoordinator real) {
      real.makeUpWith((job, due) -> jobs().fire(job, due, scheduler));
    }
  }

  private synchronized ScheduledJobs jobs() {
    var known = jobs;
    if (known == null) {
      known = new ScheduledJobs();
      jobs = known;
    }
    return known;
  }

  private boolean isGuarded(Class<?> type) {
    if (isOfSpring(type)) {
      return false;
    }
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
    for (var method : declaredMethods(type)) {
      if (method.isAnnotationPresent(RunOnCoordinator.class)) {
        guarded = true;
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
    return guarded;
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
    } catch (IOException e) {
      return false; // A generated class has no file.
    }
  }

  private static boolean isOurs(Class<?> event) {
    return MemberlistEvent.class.isAssignableFrom(event) || isClusterEvent(event);
  }

  private static boolean isClusterEvent(Class<?> event) {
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

  private static String name(Method method) {
    return method.getDeclaringClass().getSimpleName() + "." + method.getName();
  }
}
