package io.memberlist.spring.internal.jobs;

import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.task.ThreadPoolTaskSchedulerBuilder;
import org.springframework.core.task.TaskDecorator;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

/** Gives a run on another thread the {@link TaskDecorator} that Spring Boot gives a scheduler. */
final class SchedulerDecorator implements TaskDecorator {

  private final @Nullable BeanFactory beans;
  private volatile @Nullable TaskDecorator found;

  SchedulerDecorator(@Nullable BeanFactory beans) {
    this.beans = beans;
  }

  @Override
  public Runnable decorate(Runnable task) {
    var decorator = found;
    if (decorator == null) {
      decorator = find();
      found = decorator;
    }
    try {
      return decorator.decorate(task);
    } catch (RuntimeException e) {
      // One that fails outside a web request, say, would have let no scheduler accept the job.
      JobGuard.log.info(
          "The job runs without the TaskDecorator, which cannot be its scheduler's because it"
              + " refuses a task from a background thread: {}",
          e.toString());
      return task;
    }
  }

  /**
   * Versions of Spring Boot choose differently among several decorators, and a scheduler does not
   * tell which it has. Boot's builder is therefore asked to configure one that is never started.
   */
  private TaskDecorator find() {
    var given = new AtomicReference<TaskDecorator>(task -> task);
    if (beans != null) {
      beans
          .getBeanProvider(ThreadPoolTaskSchedulerBuilder.class)
          .ifUnique(
              builder ->
                  builder.configure(
                      new ThreadPoolTaskScheduler() {
                        private static final long serialVersionUID = 1L;

                        @Override
                        public void setTaskDecorator(TaskDecorator decorator) {
                          given.set(decorator);
                        }
                      }));
    }
    return Objects.requireNonNull(given.get());
  }
}
