package io.memberlist.spring.internal.cache;

import io.memberlist.cluster.internal.CodeRun;
import io.memberlist.cluster.internal.CodeRun.Runners;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.core.KotlinDetector;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.scheduling.support.ScheduledTaskObservationContext;

/**
 * Marks the runs of {@code @Scheduled} methods as code that every instance may run. The guard of
 * {@code @RunOnCoordinator} takes that back. Spring observes each run on its own thread, so this
 * needs no proxy. Spring Boot adds this bean to the application's registry, if there is one.
 */
final class ScheduledRuns
    implements ObservationHandler<ScheduledTaskObservationContext>,
        SchedulingConfigurer,
        AopInfrastructureBean {

  private static final String SHEDLOCK = "net.javacrumbs.shedlock.spring.annotation.SchedulerLock";

  @Override
  public void configureTasks(ScheduledTaskRegistrar tasks) {
    if (tasks.getObservationRegistry() == null) {
      var registry = ObservationRegistry.create();
      registry.observationConfig().observationHandler(this);
      tasks.setObservationRegistry(registry);
    }
  }

  @Override
  public boolean supportsContext(Observation.Context context) {
    return context instanceof ScheduledTaskObservationContext run
        && !MergedAnnotations.from(run.getMethod(), SearchStrategy.TYPE_HIERARCHY)
            .isPresent(SHEDLOCK);
  }

  /** Skips a reactive method, whose run may stop on another thread. */
  @Override
  public void onStart(ScheduledTaskObservationContext run) {
    var method = run.getMethod();
    if (!KotlinDetector.isSuspendingFunction(method)
        && ReactiveAdapterRegistry.getSharedInstance().getAdapter(method.getReturnType()) == null) {
      run.put(ScheduledRuns.class, CodeRun.begin(Runners.PERHAPS_ALL));
    }
  }

  @Override
  public void onStop(ScheduledTaskObservationContext run) {
    if (run.get(ScheduledRuns.class) instanceof CodeRun begun) {
      begun.close();
    }
  }
}
