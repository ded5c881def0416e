package io.memberlist.spring.internal.node.lifecycle;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.scheduling.concurrent.ExecutorConfigurationSupport;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

/** The moments of a start and a stop at which an application does work. */
@SuppressWarnings("serial") // no executor is serialised
public enum Moment {
  POST_CONSTRUCT {
    @Override
    Object bean(Runnable work, BeanFactory beans) {
      return (InitializingBean) work::run;
    }
  },

  START_OF_A_LIFECYCLE_BEAN {
    @Override
    Object bean(Runnable work, BeanFactory beans) {
      return new Phase(0, work, () -> {});
    }
  },

  CONTEXT_CLOSED_EVENT {
    @Override
    Object bean(Runnable work, BeanFactory beans) {
      return (ApplicationListener<ApplicationEvent>)
          event -> {
            if (event instanceof ContextClosedEvent closed
                && closed.getApplicationContext() == beans) {
              work.run();
            }
          };
    }
  },

  EXECUTOR_THAT_STOPS {
    @Override
    Object bean(Runnable work, BeanFactory beans) {
      var stopping = new CompletableFuture<Void>();
      return new ThreadPoolTaskExecutor() {
        @Override
        public void afterPropertiesSet() {
          super.afterPropertiesSet();
          begin(this, stopping, work);
        }

        @Override
        public void stop(Runnable callback) {
          stopping.complete(null);
          super.stop(callback);
        }
      };
    }
  },

  SCHEDULER_THAT_STOPS {
    @Override
    Object bean(Runnable work, BeanFactory beans) {
      var stopping = new CompletableFuture<Void>();
      return new ThreadPoolTaskScheduler() {
        @Override
        public void afterPropertiesSet() {
          super.afterPropertiesSet();
          begin(this, stopping, work);
        }

        @Override
        public void stop(Runnable callback) {
          stopping.complete(null);
          super.stop(callback);
        }
      };
    }
  },

  STOP_OF_A_LIFECYCLE_BEAN {
    @Override
    Object bean(Runnable work, BeanFactory beans) {
      return new Phase(0, () -> {}, work);
    }
  },

  EXECUTOR_THAT_AWAITS_TERMINATION {
    @Override
    Object bean(Runnable work, BeanFactory beans) {
      var destroying = new CompletableFuture<Void>();
      return new ThreadPoolTaskExecutor() {
        @Override
        public void afterPropertiesSet() {
          setWaitForTasksToCompleteOnShutdown(true);
          setAwaitTerminationSeconds(60);
          super.afterPropertiesSet();
          begin(this, destroying, work);
        }

        @Override
        public void destroy() {
          destroying.complete(null);
          super.destroy();
        }
      };
    }
  },

  /** Spring Boot uses this executor if threads are virtual. */
  EXECUTOR_WITH_A_THREAD_FOR_EACH_TASK {
    @Override
    Object bean(Runnable work, BeanFactory beans) {
      var closing = new CompletableFuture<Void>();
      var executor =
          new SimpleAsyncTaskExecutor() {
            @Override
            public void close() {
              closing.complete(null);
              super.close();
            }
          };
      executor.setVirtualThreads(true);
      executor.setTaskTerminationTimeout(60_000);
      begin(executor, closing, work);
      return executor;
    }
  },

  PRE_DESTROY {
    @Override
    Object bean(Runnable work, BeanFactory beans) {
      return (DisposableBean) work::run;
    }
  };

  /** The phase in which Spring waits for its executors. */
  static final int EXECUTORS = ExecutorConfigurationSupport.DEFAULT_PHASE;

  /** Returns the bean that does the work at this moment. */
  abstract Object bean(Runnable work, BeanFactory beans);

  boolean isBeforeTheNode() {
    return this == POST_CONSTRUCT || this == START_OF_A_LIFECYCLE_BEAN;
  }

  /**
   * Adds a bean that works at this moment. Like an application's own executor, it is created before
   * the starter's beans and depends on none, so that Spring by itself would destroy it after them.
   *
   * @param injection gets the beans that the work needs, and returns the work
   */
  public ApplicationContextRunner addTo(
      ApplicationContextRunner runner, Function<BeanFactory, Runnable> injection) {
    ApplicationContextInitializer<ConfigurableApplicationContext> beans =
        any -> {
          var context = (GenericApplicationContext) any;
          var work = new CompletableFuture<Runnable>();
          Runnable inject = () -> work.complete(injection.apply(context));
          context.registerBean(
              "worker",
              Object.class,
              () -> {
                if (this == POST_CONSTRUCT) {
                  inject.run();
                }
                return bean(() -> work.getNow(() -> {}).run(), context);
              });
          context.registerBean("service", InitializingBean.class, () -> inject::run);
        };
    return runner.withInitializer(beans);
  }

  /** Returns once a task has begun, which does the work after the signal. */
  private static void begin(Executor executor, CompletableFuture<Void> signal, Runnable work) {
    var begun = new CompletableFuture<Void>();
    executor.execute(() -> {
      begun.complete(null);
      signal.join();
      work.run();
    });
    begun.join();
  }

  /** A lifecycle bean, such as a poller. */
  static final class Phase implements SmartLifecycle {
    private final int phase;
    private final Runnable atStart;
    private final Runnable atStop;
    private volatile boolean running;

    Phase(int phase, Runnable atStart, Runnable atStop) {
      this.phase = phase;
      this.atStart = atStart;
      this.atStop = atStop;
    }

    @Override
    public void start() {
      running = true;
      atStart.run();
    }

    @Override
    public void stop() {
      running = false;
      atStop.run();
    }

    @Override
    public boolean isRunning() {
      return running;
    }

    @Override
    public int getPhase() {
      return phase;
    }
  }
}
