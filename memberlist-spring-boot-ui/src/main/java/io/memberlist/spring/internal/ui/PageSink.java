package io.memberlist.spring.internal.ui;

import java.io.IOException;

/** The MVC or WebFlux response to which the events of one open page are written. */
public interface PageSink {

  /**
   * Sends an event; may block until the connection takes it.
   *
   * @throws IOException if the page is gone
   */
  void send(Frame frame) throws IOException;

  /**
   * Sends a comment, which pages do not see, so that a dead connection is noticed.
   *
   * @throws IOException if the page is gone
   */
  void heartbeat() throws IOException;

  /** Ends the stream; never throws. */
  void close();
}
