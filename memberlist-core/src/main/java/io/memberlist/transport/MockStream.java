package io.memberlist.transport;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One end of an in-memory stream. Both ends share a lock, and each buffers its own input. */
final class MockStream implements StreamConnection {

  private static final int CAPACITY = 65_536;

  private final Object lock;
  private final MockStream peer;
  private final InetSocketAddress remoteAddress;
  private byte[] received = {};
  private boolean closed;
  private @Nullable Long deadlineNanos;

  /** Creates both ends. {@link #peer} returns the other one. */
  MockStream(InetSocketAddress local, InetSocketAddress remote) {
    lock = this;
    remoteAddress = remote;
    peer = new MockStream(this, local);
  }

  private MockStream(MockStream peer, InetSocketAddress remoteAddress) {
    lock = peer;
    this.peer = peer;
    this.remoteAddress = remoteAddress;
  }

  MockStream peer() {
    return peer;
  }

  @Override
  public InputStream input() {
    return new InputStream() {
      @Override
      public int read() throws IOException {
        var one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
      }

      @Override
      public int read(byte[] target, int offset, int length) throws IOException {
        synchronized (lock) {
          return readSome(target, offset, length);
        }
      }
    };
  }

  @Override
  public OutputStream output() {
    return new OutputStream() {
      @Override
      public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
      }

      @Override
      public void write(byte[] source, int offset, int length) throws IOException {
        synchronized (lock) {
          for (int written = 0; written < length; ) {
            written += writeSome(source, offset + written, length - written);
          }
        }
      }
    };
  }

  private int readSome(byte[] target, int offset, int length) throws IOException {
    remainingNanos();
    while (received.length == 0 && length > 0 && !peer.closed && !closed) {
      await();
    }
    requireOpen(closed);
    if (received.length == 0 && length > 0) {
      return -1;
    }
    int count = Math.min(length, received.length);
    System.arraycopy(received, 0, target, offset, count);
    received = Arrays.copyOfRange(received, count, received.length);
    lock.notifyAll();
    return count;
  }

  /** Waits for room in the peer's buffer, and returns the number of bytes written. */
  private int writeSome(byte[] source, int offset, int length) throws IOException {
    remainingNanos();
    while (peer.received.length == CAPACITY && !peer.closed && !closed) {
      await();
    }
    requireOpen(closed || peer.closed);
    int before = peer.received.length;
    int count = Math.min(length, CAPACITY - before);
    peer.received = Arrays.copyOf(peer.received, before + count);
    System.arraycopy(source, offset, peer.received, before, count);
    lock.notifyAll();
    return count;
  }

  private static void requireOpen(boolean closed) throws SocketException {
    if (closed) {
      throw new SocketException("the stream is closed");
    }
  }

  @SuppressWarnings("WaitNotInLoop") // the callers loop
  private void await() throws IOException {
    long remaining = remainingNanos();
    try {
      TimeUnit.NANOSECONDS.timedWait(lock, remaining);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw (IOException)
          new InterruptedIOException("interrupted while waiting for the other end").initCause(e);
    }
  }

  private long remainingNanos() throws SocketTimeoutException {
    long remaining = deadlineNanos == null ? Long.MAX_VALUE : deadlineNanos - System.nanoTime();
    if (remaining <= 0) {
      throw new SocketTimeoutException("the stream's deadline has passed");
    }
    return remaining;
  }

  @Override
  public InetSocketAddress remoteAddress() {
    return remoteAddress;
  }

  @Override
  public void deadline(long nanoTime) {
    synchronized (lock) {
      deadlineNanos = nanoTime;
      lock.notifyAll();
    }
  }

  /** Closes this end. The peer can still read what was written before. */
  @Override
  public void close() {
    synchronized (lock) {
      closed = true;
      lock.notifyAll();
    }
  }
}
