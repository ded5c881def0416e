package io.memberlist.transport;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;

/**
 * One stream to a peer. {@link #close()} may be called from any thread and ends blocked reads and
 * writes. It must not block, because the node also calls it on its timer thread, which starts the
 * workers for channel handlers.
 */
public interface StreamConnection extends Closeable {

  /** Returns the input; a read past the deadline throws {@code SocketTimeoutException}. */
  InputStream input() throws IOException;

  /** Returns the output for writing to the peer. */
  OutputStream output() throws IOException;

  /** Returns the address of the peer. */
  InetSocketAddress remoteAddress();

  /**
   * Sets an absolute deadline for all subsequent reads and writes. A write that cannot be given a
   * time limit may overrun it; the library then closes the connection.
   *
   * @param nanoTime the deadline as a {@code System.nanoTime()} value
   */
  void deadline(long nanoTime);
}
