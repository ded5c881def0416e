package io.memberlist.spring.internal.cache;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.core.PriorityOrdered;

/**
 * Follows the application's startup, which every instance goes through. Once the beans exist, other
 * threads may already serve requests and messages, so only the starting thread belongs to it.
 */
final class Startup implements ApplicationListener<ContextRefreshedEvent>, PriorityOrdered {

  private final Runnable beforeRunners;
  private volatile @Nullable BeanFactory beans;

  /** Null before the beans exist, and once the startup is seen to be over. */
  private volatile @Nullable Thread thread;

  /** {@code beforeRunners} runs before the listeners and runners that may warm a cache up. */
  Startup(Runnable beforeRunners) {
    this.beforeRunners = beforeRunners;
  }

  void beansExist(BeanFactory beans) {
    this.thread = Thread.currentThread();
    this.beans = beans;
  }

  /** Returns whether the caller is part of the startup. */
  boolean includesCaller() {
    var all = beans;
    if (all != null && Thread.currentThread() == thread && isReady(all)) {
      thread = null;
    }
    return all == null || Thread.currentThread() == thread;
  }

  /** {@code SpringApplication} first reports readiness after its runners and ready listeners. */
  private static boolean isReady(BeanFactory beans) {
    var availability = beans.getBeanProvider(ApplicationAvailability.class).getIfUnique();
    return availability == null
        || beans.getBeanProvider(ApplicationArguments.class).getIfUnique() == null
        || availability.getState(ReadinessState.class) != null;
  }

  @Override
  public void onApplicationEvent(ContextRefreshedEvent event) {
    beforeRunners.run();
  }

  @Override
  public int getOrder() {
    return HIGHEST_PRECEDENCE;
  }
}
