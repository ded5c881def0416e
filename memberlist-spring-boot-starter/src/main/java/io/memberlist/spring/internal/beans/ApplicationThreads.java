package io.memberlist.spring.internal.beans;

import io.memberlist.internal.guard.CleanThreads;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ConfigurableApplicationContext;

/** Provides the threads that call the application's beans. */
public final class ApplicationThreads {

  private ApplicationThreads() {}

  /**
   * Returns the source of threads that have the class loader of an application's beans.
   *
   * @param context the application context; for anything else, the caller's loader is used
   */
  public static CleanThreads of(@Nullable Object context) {
    return context instanceof ConfigurableApplicationContext application
        ? new CleanThreads(application.getBeanFactory().getBeanClassLoader())
        : CleanThreads.withCurrentLoader();
  }

  /** Returns an executor that starts a platform thread for each job, which keeps the JVM alive. */
  public static Executor perJob(CleanThreads clean, String prefix) {
    var threads = clean.numbered(prefix);
    return job -> {
      var thread = threads.newThread(job);
      thread.setDaemon(false);
      thread.start();
    };
  }
}
