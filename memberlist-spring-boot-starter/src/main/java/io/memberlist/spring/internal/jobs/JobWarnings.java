package io.memberlist.spring.internal.jobs;

import io.memberlist.spring.cluster.RunOnCoordinator;
import java.lang.reflect.Method;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.annotation.AnnotatedElementUtils;

/** Warns of guarded methods that will not run as their author probably expects. */
final class JobWarnings {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.coordinator");

  /** A bean may be created many times, but each name is warned of once. */
  private final Set<String> reported = ConcurrentHashMap.newKeySet();

  void check(String beanName, JobShapes shapes) {
    shapes.guardedMethods().forEach(method -> warnOfPlaceholder(beanName, method));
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
