package io.memberlist.spring.internal.scheduling;

import io.micrometer.observation.ObservationRegistry;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.scheduling.SchedulingAwareRunnable;
import org.springframework.scheduling.support.ScheduledMethodRunnable;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Creates replacements for a Spring task. Each keeps the task's scheduler qualifier and name. */
public final class RoutedTasks {

  private final Runnable original;
  private final @Nullable ScheduledMethodRunnable call;

  public RoutedTasks(Runnable original) {
    this.original = original;
    call = byName(original);
  }

  public RoutedTasks(Runnable original, Optional<ScheduledMethodRunnable> known) {
    this.original = original;
    call = known.orElseGet(() -> byName(original));
  }

  /**
   * Finds a task's method from its {@code toString}, or returns null. This serves tasks that are
   * not jobs.
   */
  private static @Nullable ScheduledMethodRunnable byName(Runnable task) {
    var text = task.toString();
    int dot = text.lastIndexOf('.');
    try {
      var type = ClassUtils.forName(text.substring(0, Math.max(0, dot)), null);
      var method = ReflectionUtils.findMethod(type, text.substring(dot + 1));
      return method == null ? null : new ScheduledMethodRunnable(task, method);
    } catch (ClassNotFoundException | LinkageError _) {
      return null; // For example, the task is a plain Runnable, not a @Scheduled method.
    }
  }

  /**
   * Returns a replacement task that runs {@code work}. Where possible it is a {@link
   * ScheduledMethodRunnable}, so that tracing agents name the span after the method.
   */
  public Runnable running(Runnable work) {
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
