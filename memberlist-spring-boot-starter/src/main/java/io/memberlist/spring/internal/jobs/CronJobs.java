package io.memberlist.spring.internal.jobs;

import java.lang.reflect.Method;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.aop.support.AopUtils;
import org.springframework.util.ReflectionUtils;

/**
 * The guarded scheduled methods by the names of their jobs, for due times from before the start.
 */
public final class CronJobs {

  private record Job(Object proxy, Method method) {}

  private final Map<String, Job> jobs = new ConcurrentHashMap<>();

  static String name(String beanName, Method method) {
    return beanName + "." + method.getName();
  }

  /** Notes the jobs of a bean. */
  public void add(String beanName, Object proxy, JobShapes shapes) {
    for (var method : shapes.guardedJobs()) {
      jobs.put(name(beanName, method), new Job(proxy, method));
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

  private static void call(Job job) {
    try {
      var method = AopUtils.selectInvocableMethod(job.method, job.proxy.getClass());
      ReflectionUtils.makeAccessible(method);
      if (JobShapes.isReactive(method)) {
        ReactiveJobs.subscribe(method, job.proxy);
      } else {
        ReflectionUtils.invokeMethod(method, job.proxy);
      }
    } catch (RuntimeException e) {
      JobGuard.log.error("{} failed", job.method, e);
    }
  }
}
