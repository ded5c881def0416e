package io.memberlist.spring.internal.jobs;

import io.memberlist.spring.cluster.RunOnCoordinator;
import java.lang.reflect.Method;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ReflectionUtils;

/** The jobs that this instance has: the guarded methods for which {@code @Scheduled} is active. */
public final class ScheduledJobs {

  private record Job(
      String beanName, Object target, Object proxy, Method method, Schedule schedule) {}

  private final Map<String, Job> jobs = new ConcurrentHashMap<>();
  private volatile @Nullable JobRunner runner;

  /** Returns the name by which the instances know a method of a bean's class. */
  static String name(String beanName, Method method) {
    var annotation = AnnotatedElementUtils.findMergedAnnotation(method, RunOnCoordinator.class);
    return annotation == null || annotation.name().isBlank()
        ? beanName + "." + method.getName()
        : annotation.name();
  }

  /**
   * Notes the jobs of a bean.
   *
   * @param resolver replaces the placeholders in annotations
   * @throws IllegalStateException if another method has a job's name
   */
  public synchronized void add(
      String beanName, Object proxy, JobShapes shapes, UnaryOperator<String> resolver) {
    for (var method : shapes.guardedJobs()) {
      var name = name(beanName, method);
      var job = new Job(beanName, targetOf(proxy), proxy, method, new Schedule(method, resolver));
      if (job.schedule.isActive()) {
        refuseNamesake(name, job);
        jobs.put(name, job);
        if (runner != null) {
          runner.add(name, job.schedule, run -> runManually(job, run));
        }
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

  private static Object targetOf(Object bean) {
    var target = AopProxyUtils.getSingletonTarget(bean);
    return target == null ? bean : targetOf(target);
  }

  /** Returns whether a bean, or what it is a proxy of, has a job. */
  public boolean hasJobs(Object bean) {
    var target = targetOf(bean);
    return jobs.values().stream().anyMatch(job -> job.target == target);
  }

  /** Hands over the jobs of a bean that is destroyed, which Spring no longer schedules. */
  public synchronized void remove(Object bean) {
    var target = targetOf(bean);
    jobs.forEach(
        (name, job) -> {
          if (job.target == target && jobs.remove(name, job) && runner != null) {
            runner.remove(name);
          }
        });
  }

  /** Tells the election of the jobs, now and whenever they change. */
  public synchronized void announceWith(JobRunner runner) {
    if (this.runner == null) {
      this.runner = runner;
      jobs.forEach((name, job) -> runner.add(name, job.schedule, run -> runManually(job, run)));
    }
  }

  /** Notes that Spring is about to schedule the jobs that exist by now. */
  public void schedulerBegins() {
    var present = runner;
    if (present != null) {
      present.schedulerBegins();
    }
  }

  /**
   * Calls a job as the scheduler would have at the instant, if it has the job on such a schedule.
   */
  public void fire(String name, Instant instant, CronScheduler scheduler) {
    var job = jobs.get(name);
    if (job != null) {
      scheduler.runAsDue(job.method.getName(), instant, () -> call(job));
    }
  }

  /** The guard ends the run, unless the call fails before it, as when an executor rejects it. */
  private static void runManually(Job job, JobRun run) {
    Throwable failure = null;
    try {
      if (!CronScheduler.runAsManual(job.method.getName(), run, () -> invoke(job))) {
        failure = new IllegalStateException("Another proxy of the bean has kept the call");
      }
    } catch (RuntimeException | Error e) {
      failure = e;
    }
    if (failure != null) {
      JobGuard.log.error("{} failed", job.method, failure);
      if (run.started() == null) {
        try (run) {
          run.begin().end(failure);
        }
      }
    }
  }

  private static void call(Job job) {
    try {
      invoke(job);
    } catch (RuntimeException e) {
      JobGuard.log.error("{} failed", job.method, e);
    }
  }

  private static void invoke(Job job) {
    var method = AopUtils.selectInvocableMethod(job.method, job.proxy.getClass());
    ReflectionUtils.makeAccessible(method);
    if (JobShapes.isReactive(method)) {
      ReactiveJobs.subscribe(method, job.proxy);
    } else {
      ReflectionUtils.invokeMethod(method, job.proxy);
    }
  }
}
