package io.memberlist.spring.autoconfigure;

import java.util.concurrent.CountDownLatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps an application without a web server running until its context is closed: all threads of a
 * node are daemons, and with the last other thread a JVM ends.
 */
final class KeepAlive implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.lifecycle");

  private final CountDownLatch closed = new CountDownLatch(1);
  private boolean begun;

  /** Starts the thread, except in Spring tests, whose contexts are only closed at JVM exit. */
  synchronized void begin() {
    if (begun || isTest()) {
      return;
    }
    begun = true;
    var thread = new Thread(this::awaitClose, "memberlist-keep-alive");
    thread.setDaemon(false);
    thread.start();
    log.info(
        "Keeping the application running as a cluster member; set memberlist.keep-alive=false to"
            + " let it exit when its work is done");
  }

  private static boolean isTest() {
    return StackWalker.getInstance()
        .walk(
            frames ->
                frames.anyMatch(
                    frame -> frame.getClassName().startsWith("org.springframework.test.")));
  }

  private void awaitClose() {
    try {
      closed.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    closed.countDown();
  }
}
