package io.memberlist.spring.internal.jobs;

import io.memberlist.spring.cluster.RunOnCoordinator;
import io.micrometer.observation.ObservationRegistry;
import java.lang.reflect.Method;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.scheduling.support.ScheduledMethodRunnable;
import org.springframework.util.ReflectionUtils;

/**
 * This instance's jobs: the {@code @RunOnCoordinator} methods with an active {@code @Scheduled}.
 */
final class ScheduledJobs {

  private record Job(
      String beanName, Object target, Object proxy, Method method, Schedule schedule) {}

  /**
   * One of a job's scheduled tasks.
   *
   * @param index its place among the tasks of its job
   * @param cancelled must run when the task is cancelled
   */
  record Task(int index, Runnable cancelled) {}

  final RepeatingTasks repeating = new RepeatingTasks();

  private final Map<String, Job> jobs = new ConcurrentHashMap<>();
  private final Set<String> switchedOff = ConcurrentHashMap.newKeySet();

  /** For each guarded method's name, whether it becomes a job if the coordinator lacks it. */
  private final Map<String, Boolean> methods = new HashMap<>();

  /** The jobs that Spring has not scheduled yet, in the order in which it will. */
  private final List<Job> unscheduled = new ArrayList<>();

  /** The jobs whose tasks the application has cancelled. It may schedule them again. */
  private final List<Job> cancelled = new ArrayList<>();

  /** Maps each guarded bean that has any scheduled method to its proxy. */
  private final Map<Object, Object> proxies = new IdentityHashMap<>();

  private volatile @Nullable JobRunner runner;
  private volatile @Nullable ScheduledTaskRegistrar registrar;
  private volatile @Nullable JobScheduler scheduler;

  /** Returns a method's cluster-wide job name: the annotation's name, or else "bean.method". */
  static String name(String beanName, Method method) {
    var annotation = AnnotatedElementUtils.findMergedAnnotation(method, RunOnCoordinator.class);
    return annotation == null || annotation.name().isBlank()
        ? beanName + "." + method.getName()
        : annotation.name();
  }

  /**
   * Registers the guarded methods of a bean, so that the others learn that this instance has them.
   *
   * @throws IllegalStateException if the calls of one of them could be lost
   */
  synchronized void addMethods(String beanName, JobShapes shapes, UnaryOperator<String> resolver) {
    var added = new HashMap<String, Boolean>();
    for (var declared : shapes.guardedMethods()) {
      var method = AopUtils.getMostSpecificMethod(declared, shapes.type());
      DirectCalls.check(method, resolver);
      boolean mayBecomeJob = !JobShapes.isScheduled(method) && !DirectCalls.followRole(method);
      added.merge(name(beanName, method), mayBecomeJob, Boolean::logicalAnd);
    }
    methods.putAll(added);
    if (runner != null) {
      added.forEach(runner.election()::addMethod);
    }
  }

  /**
   * Registers the jobs of a bean.
   *
   * @param resolver replaces the placeholders in annotations
   * @throws IllegalStateException if another method has the same job name
   */
  synchronized void add(
      String beanName, Object proxy, JobShapes shapes, UnaryOperator<String> resolver) {
    if (!shapes.scheduledMethods().isEmpty()) {
      proxies.put(targetOf(proxy), proxy);
    }
    for (var method : shapes.guardedJobs()) {
      var name = name(beanName, method);
      var job = new Job(beanName, targetOf(proxy), proxy, method, new Schedule(method, resolver));
      if (job.schedule.isActive()) {
        refuseNamesake(name, job);
        if (runner != null) {
          refuseNamesakeElsewhere(name, runner);
        }
        var replaced = jobs.put(name, job);
        unscheduled.removeIf(each -> each == replaced);
        cancelled.removeIf(each -> each == replaced);
        unscheduled.add(job);
        switchedOff.remove(name);
        announce(job);
      } else {
        switchedOff.add(name);
      }
    }
  }

  private void refuseNamesake(String name, Job job) {
    var other = jobs.get(name);
    if (other != null
        && !(other.beanName.equals(job.beanName) && other.method.equals(job.method))) {
      throw new IllegalStateException(
          "%s.%s() and %s.%s() are both the job '%s', so one would not run. Give each its own @RunOnCoordinator(name = ...)"
              .formatted(
                  other.beanName,
                  other.method.getName(),
                  job.beanName,
                  job.method.getName(),
                  name));
    }
  }

  private void refuseNamesakeElsewhere(String name, JobRunner runner) {
    if (runner.sources.stream().anyMatch(each -> each != this && each.jobs.containsKey(name))) {
      throw new IllegalStateException(
          ("The job '%s' is in two contexts that share a node, so one would not run. Keep its bean"
                  + " in one context, or give each job its own @RunOnCoordinator(name = ...)")
              .formatted(name));
    }
  }

  /** Returns whether the job's cron is "-" here. */
  boolean isSwitchedOff(String name) {
    return switchedOff.contains(name);
  }

  static Object targetOf(Object bean) {
    var target = AopProxyUtils.getSingletonTarget(bean);
    return target == null ? bean : targetOf(target);
  }

  /** Returns the proxy whose methods Spring schedules for a guarded bean; null if there is none. */
  synchronized @Nullable Object proxyOf(Object bean) {
    return proxies.get(targetOf(bean));
  }

  /** Unregisters the jobs of a destroyed bean, so that other instances can take them over. */
  synchronized void remove(Object bean) {
    var target = targetOf(bean);
    proxies.remove(target);
    unscheduled.removeIf(job -> job.target == target);
    cancelled.removeIf(job -> job.target == target);
    jobs.forEach((name, job) -> {
      if (job.target == target && jobs.remove(name, job) && runner != null) {
        runner.remove(name);
      }
    });
  }

  /** Registers the current and future jobs with the runner's election. */
  synchronized void announceWith(JobRunner runner) {
    if (this.runner == null) {
      jobs.keySet().forEach(name -> refuseNamesakeElsewhere(name, runner));
      this.runner = runner;
      runner.sources.add(this);
      jobs.values().stream().filter(job -> !contains(cancelled, job)).forEach(this::announce);
      methods.forEach(runner.election()::addMethod);
    }
  }

  synchronized void close() {
    if (runner != null) {
      runner.sources.remove(this);
    }
  }

  private void announce(Job job) {
    if (runner != null) {
      runner.add(name(job.beanName, job.method), job.schedule, job.method, task(job));
    }
  }

  /** Compares by identity, because a job's {@code equals} would call that of its bean. */
  private static boolean contains(List<Job> list, Job job) {
    return list.stream().anyMatch(each -> each == job);
  }

  /**
   * Records that Spring is about to schedule the existing jobs. Other threads can call a job before
   * it is done, so this notes whose tasks will be recognised unless the scheduler is replaced.
   */
  synchronized void schedulerBegins(ScheduledTaskRegistrar tasks) {
    var wrapper = tasks.getScheduler();
    var waiting =
        Stream.of(
                tasks.getCronTaskList(),
                tasks.getFixedRateTaskList(),
                tasks.getFixedDelayTaskList())
            .flatMap(list -> list.stream().map(task -> task.getRunnable()))
            .toList();
    for (var job : unscheduled) {
      if (waiting.stream().anyMatch(task -> isTaskOf(task, job.method, job.proxy))) {
        job.schedule.expectTasksWhile(() -> wrapper != null && tasks.getScheduler() == wrapper);
      }
    }
    var present = runner;
    if (present != null) {
      jobs.keySet().forEach(present::schedulerBegins);
    }
  }

  /** Sets the registrar that supplies the observation registry for on-demand and catch-up runs. */
  void observeWith(ScheduledTaskRegistrar tasks) {
    registrar = tasks;
  }

  /** Records the times with which a task was actually scheduled. */
  synchronized Task scheduled(Runnable task, Schedule.Part times) {
    var job =
        Stream.concat(unscheduled.stream(), cancelled.stream())
            .filter(each -> isTaskOf(task, each.method, each.proxy))
            .findFirst()
            .orElse(null);
    if (job == null) {
      return new Task(0, () -> {});
    }
    int index = job.schedule.scheduled(times);
    if (cancelled.removeIf(each -> each == job)) {
      unscheduled.add(job);
      announce(job);
    }
    unscheduled.removeIf(each -> each.schedule.isScheduled());
    return new Task(index, () -> cancel(job));
  }

  /** Unregisters a job with its last task, so that an instance that still has it takes over. */
  private synchronized void cancel(Job job) {
    var name = name(job.beanName, job.method);
    if (jobs.get(name) == job && job.schedule.cancelOne()) {
      cancelled.add(job);
      if (runner != null) {
        runner.remove(name);
      }
    }
  }

  /** Returns the bean and method that a task calls, or empty if the task belongs to no job. */
  Optional<ScheduledMethodRunnable> callOf(Runnable task) {
    return jobs.values().stream()
        .filter(job -> isTaskOf(task, job.method, job.proxy))
        .findFirst()
        .map(job -> new ScheduledMethodRunnable(job.proxy, job.method));
  }

  /**
   * Returns whether a task calls the method. Spring reveals that only through {@code toString}, as
   * "Class.method", with the declaring class or, for a reactive method, the proxy class.
   */
  static boolean isTaskOf(Runnable task, Method method, Object proxy) {
    var text = task.toString();
    var suffix = "." + method.getName();
    if (text.equals(proxy.getClass().getName() + suffix)) {
      return true;
    }
    if (method.getParameterCount() > 0 || !text.endsWith(suffix)) {
      return false;
    }
    var invocable = AopUtils.selectInvocableMethod(method, proxy.getClass());
    return text.equals(invocable.getDeclaringClass().getName() + suffix);
  }

  /** Sets the scheduler for {@link #fire}. */
  void fireOn(JobScheduler scheduler) {
    this.scheduler = scheduler;
  }

  /**
   * Offers to run a job for a past due time that the local scheduler never saw. Does nothing unless
   * that time matches the job's cron schedule on this instance.
   */
  void fire(String name, Instant instant) {
    var job = jobs.get(name);
    var present = runner;
    var cron = scheduler;
    if (job != null && present != null && cron != null) {
      cron.schedulerOf(job.method.getName(), instant)
          .ifPresent(executor -> present.supply(name, instant, executor));
    }
  }

  /**
   * Returns a task that calls the job's method as Spring's task does. Spring's task is not reused,
   * because it cannot be told apart from that of another bean of the same class.
   */
  private Runnable task(Job job) {
    return () -> {
      var method = AopUtils.selectInvocableMethod(job.method, job.proxy.getClass());
      if (JobShapes.isReactive(method)) {
        ReflectionUtils.makeAccessible(method);
        ReactiveJobs.subscribe(method, job.proxy, observations());
      } else {
        new ScheduledMethodRunnable(job.proxy, method, null, this::observations).run();
      }
    };
  }

  private ObservationRegistry observations() {
    var tasks = registrar;
    var registry = tasks == null ? null : tasks.getObservationRegistry();
    return registry != null ? registry : ObservationRegistry.NOOP;
  }
}
