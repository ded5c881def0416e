package io.memberlist.spring.internal.node.lifecycle;

import io.memberlist.internal.guard.CleanThreads;
import io.memberlist.spring.internal.node.access.NonWebApplication;
import java.util.concurrent.CountDownLatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps an application without a web server running until its context is closed. All threads of a
 * node are daemons, so the JVM would otherwise exit when {@code main} returns. A batch job or task
 * is allowed to exit, unless {@code memberlist.keep-alive} is explicitly true.
 */
public final class KeepAliveThread implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.lifecycle");

  private final NonWebApplication application;
  private final CountDownLatch closed = new CountDownLatch(1);
  private boolean begun;

  public KeepAliveThread(NonWebApplication application) {
    this.application = application;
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
    if (application.isOneOff()) {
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
