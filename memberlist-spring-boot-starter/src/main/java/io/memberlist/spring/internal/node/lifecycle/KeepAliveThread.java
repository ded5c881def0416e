package io.memberlist.spring.internal.node.lifecycle;

import io.memberlist.internal.guard.CleanThreads;
import java.util.concurrent.CountDownLatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.CommandLineRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.util.ClassUtils;

/**
 * Keeps an application without a web server running until its context is closed. All threads of a
 * node are daemons, so the JVM would otherwise exit when {@code main} returns. A batch job or task
 * is allowed to exit, unless {@code memberlist.keep-alive} is explicitly true.
 */
public final class KeepAliveThread implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.lifecycle");

  private static final String BATCH_JOB = "org.springframework.batch.core.job.Job";
  private static final String BATCH_5_JOB = "org.springframework.batch.core.Job";
  private static final String ENABLED_TASK =
      "org.springframework.cloud.task.listener.TaskLifecycleListener";

  private final ApplicationContext context;
  private final boolean requested;
  private final CountDownLatch closed = new CountDownLatch(1);
  private boolean begun;

  public KeepAliveThread(ApplicationContext context, boolean requested) {
    this.context = context;
    this.requested = requested;
  }

  /**
   * Starts the non-daemon thread, unless this is a job that may exit. It does nothing in a Spring
   * test, whose context may stay open until JVM exit.
   */
  synchronized void begin() {
    if (begun || isTest()) {
      return;
    }
    begun = true;
    if (!requested && isJob()) {
      log.info(
          "This application is a job and exits when its work is done; set"
              + " memberlist.keep-alive=true to keep it running as a cluster member");
      return;
    }
    var thread =
        CleanThreads.withCurrentLoader().newThread("memberlist-keep-alive", this::awaitClose);
    thread.setDaemon(false);
    thread.start();
    log.info(
        "Keeping the application running as a cluster member; set memberlist.keep-alive=false to"
            + " let it exit when its work is done");
  }

  /**
   * Returns whether this is a Spring Cloud Task, or has a Spring Batch job and a runner to launch
   * it at startup. The class path alone proves nothing, since a service may run jobs on request.
   */
  private boolean isJob() {
    return hasBean(ENABLED_TASK)
        || ((hasBean(BATCH_JOB) || hasBean(BATCH_5_JOB))
            && (hasBean(ApplicationRunner.class) || hasBean(CommandLineRunner.class)));
  }

  private boolean hasBean(String type) {
    var loader = context.getClassLoader();
    return ClassUtils.isPresent(type, loader) && hasBean(ClassUtils.resolveClassName(type, loader));
  }

  private boolean hasBean(Class<?> type) {
    return context.getBeanNamesForType(type).length > 0;
  }

  private static boolean isTest() {
    return StackWalker.getInstance()
        .walk(frames ->
            frames.anyMatch(frame -> frame.getClassName().startsWith("org.springframework.test.")));
  }

  private void awaitClose() {
    try {
      closed.await();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    closed.countDown();
  }
}
