package io.memberlist.spring.internal.node.access;

import java.time.Duration;

/** A starter bean that uses the node, and is destroyed only after the node has shut down. */
public interface NodeUser {

  /**
   * Does the shutdown work that other instances should not have to wait for. It is called after the
   * node has left and the web server has stopped, before Spring waits for background tasks.
   */
  default void afterWebServer() {}

  /**
   * Stops calling the application, whose beans are about to be destroyed. The application can still
   * send messages. This is the last chance to have Spring create a lazy bean.
   *
   * @param timeout how long this may wait for listeners to receive their queued events
   */
  default void beforeDestruction(Duration timeout) {}
}
