package io.memberlist.spring.internal.lifecycle;

import io.memberlist.Memberlist;
import java.util.Arrays;
import java.util.concurrent.ThreadPoolExecutor;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

/**
 * Finds the executors whose tasks may outlast the node. Spring waits for them only in a later
 * phase, or when it destroys them.
 */
public final class BackgroundTasks {

  private BackgroundTasks() {}

  /**
   * Has the node and the beans of the given type destroyed after every executor that is busy.
   *
   * @return false if none is busy
   */
  public static boolean endBeforeNode(ConfigurableListableBeanFactory beans, Class<?> sender) {
    var busy =
        Arrays.stream(beans.getSingletonNames())
            .filter(name -> mayBeBusy(beans.getSingleton(name)))
            .toList();
    for (var type : new Class<?>[] {Memberlist.class, sender}) {
      for (var needed : beans.getBeanNamesForType(type, false, false)) {
        busy.forEach(executor -> beans.registerDependentBean(needed, executor));
      }
    }
    return !busy.isEmpty();
  }

  /** The executor of virtual threads does not tell whether it has any. */
  private static boolean mayBeBusy(@Nullable Object bean) {
    if (bean instanceof ThreadPoolTaskExecutor pool) {
      return pool.getActiveCount() > 0 || pool.getQueueSize() > 0;
    }
    if (bean instanceof ThreadPoolTaskScheduler pool) {
      return pool.getActiveCount() > 0;
    }
    if (bean instanceof ThreadPoolExecutor pool) {
      return pool.getActiveCount() > 0;
    }
    return bean instanceof SimpleAsyncTaskExecutor;
  }
}
