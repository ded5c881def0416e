package io.memberlist.internal.node;

import java.io.IOException;
import java.io.InputStream;

/**
 * The request that this node writes to a stream it has opened, and how it reads the response.
 *
 * @param <T> the result of the exchange
 */
public interface StreamExchange<T> {

  /** Receives an action that closes the new connection, and so ends the exchange early. */
  default void onConnected(Runnable close) {}

  /** Returns whether this exchange may share its connection with earlier and later ones. */
  default boolean wantsKeepAlive() {
    return false;
  }

  /**
   * Is called before {@link #request} if the runtime can provide the keep-alive that is wanted.
   *
   * @param reused whether the connection has already carried an exchange
   */
  default void askForKeepAlive(boolean reused) {}

  /** Returns whether the response has said that the peer waits for another request. */
  default boolean isKeptAlive() {
    return false;
  }

  /** Returns the bytes to write. It is called once connected, and may block in a delegate. */
  byte[] request();

  /** Returns the deadline of the next write or read, on the node's clock. */
  long deadline();

  /** Returns whether the peer responds. If not, {@link #readResponse} must not read anything. */
  boolean expectsResponse();

  /** Reads the response. It is called on the stream's worker, and may block. */
  T readResponse(InputStream in) throws IOException;
}
