package io.memberlist.spring.internal;

import java.time.Duration;

/** A singleton of the starter that needs the node, and is destroyed only after its shutdown. */
public interface NodeUser {

  /**
   * Ends what other instances should not have to wait for. The context is closing, the node has
   * left and the web server has stopped, but the application's background work may take long yet.
   */
  default void afterWebServer() {}

  /**
   * Stops calling the application, whose beans are about to be destroyed, and goes on sending for
   * it. Spring creates no bean after this.
   *
   * @param timeout how long this may wait for listeners to get what is due to them
   */
  default void beforeDestruction(Duration timeout) {}
}
