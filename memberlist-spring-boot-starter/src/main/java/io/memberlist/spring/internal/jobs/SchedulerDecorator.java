package io.memberlist.spring.internal.jobs;

import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.task.ThreadPoolTaskSchedulerBuilder;
import org.springframework.core.task.TaskDecorator;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

/**
 * Applies the {@link TaskDecorator} of Spring Boot's scheduler to job runs that bypass that
 * scheduler.
 */
final class SchedulerDecorator implements TaskDecorator {

  private final BeanFactory beans;
  private volatile @Nullable TaskDecorator found;

  SchedulerDecorator(BeanFactory beans) {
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
      // A decorator that fails on a background thread, such as one that needs a web request, cannot
      // be the scheduler's. So run the task without it.
      JobGuard.log.info(
          "The job runs without the TaskDecorator, which cannot be its scheduler's because it"
              + " refuses a task from a background thread: {}",
          e.toString());
      return task;
    }
  }

  /**
   * Finds the decorator by letting Spring Boot's builder configure a dummy scheduler. Boot versions
   * choose differently among several decorators, and a scheduler does not expose its own.
   */
  private TaskDecorator find() {
    var given = new AtomicReference<TaskDecorator>(task -> task);
    beans
        .getBeanProvider(ThreadPoolTaskSchedulerBuilder.class)
        .ifUnique(builder ->
            builder.configure(
                new ThreadPoolTaskScheduler() {
                  private static final long serialVersionUID = 1L;

                  @Override
                  public void setTaskDecorator(TaskDecorator decorator) {
                    given.set(decorator);
                  }
                }));
    return Objects.requireNonNull(given.get());
  }
}
