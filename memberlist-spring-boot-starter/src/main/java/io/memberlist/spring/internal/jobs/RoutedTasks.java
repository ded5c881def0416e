package io.memberlist.spring.internal.jobs;

import io.micrometer.observation.ObservationRegistry;
import org.jspecify.annotations.Nullable;
import org.springframework.scheduling.SchedulingAwareRunnable;
import org.springframework.scheduling.support.ScheduledMethodRunnable;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Makes tasks that stand in for one of Spring's: they have its scheduler and its name. */
final class RoutedTasks {

  private final Runnable original;
  private final @Nullable ScheduledMethodRunnable call;

  RoutedTasks(Runnable original, ScheduledJobs jobs) {
    this.original = original;
    call = jobs.callOf(original).orElseGet(() -> byName(original));
  }

  /** Finds the method of a task that is no job, but shares its name with a guarded method. */
  private static @Nullable ScheduledMethodRunnable byName(Runnable task) {
    var text = task.toString();
    int dot = text.lastIndexOf('.');
    try {
      var type = ClassUtils.forName(text.substring(0, Math.max(0, dot)), null);
      var method = ReflectionUtils.findMethod(type, text.substring(dot + 1));
      return method == null ? null : new ScheduledMethodRunnable(task, method);
    } catch (ClassNotFoundException | LinkageError e) {
      return null; // The application has registered a task of its own.
    }
  }

  /** Tracing agents name a span after the method only for a {@link ScheduledMethodRunnable}. */
  Runnable running(Runnable work) {
    var routed = new Routed(original, work);
    if (call == null) {
      return routed;
    }
    return new ScheduledMethodRunnable(
        call.getTarget(), call.getMethod(), routed.getQualifier(), () -> ObservationRegistry.NOOP) {
      @Override
      public void run() {
        work.run();
      }
    };
  }

  private record Routed(Runnable original, Runnable work) implements SchedulingAwareRunnable {
    @Override
    public void run() {
      work.run();
    }

    @Override
    public @Nullable String getQualifier() {
      return original instanceof SchedulingAwareRunnable aware ? aware.getQualifier() : null;
    }

    @Override
    public String toString() {
      return original.toString();
    }
  }
}
