package io.memberlist.internal.node;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.SocketTimeoutException;
import java.util.concurrent.Semaphore;
import java.util.function.LongSupplier;

/**
 * Bounds the memory of incoming streams, by letting only a few be read beyond their first bytes at
 * a time. The others wait, and TCP holds their senders back. A channel's batch has up to 1 MiB, and
 * exists in several copies before any budget of the channel applies.
 */
final class LargeStreams {

  private static final int SMALL_BYTES = 64 * 1024;
  private static final long HEAP_BYTES_PER_STREAM = 32 << 20;
  private static final int MIN_STREAMS = 2;

  private final Semaphore permits;
  private final Runnable onWait;

  LargeStreams(long heapBytes, Runnable onWait) {
    long streams = Math.min(heapBytes / HEAP_BYTES_PER_STREAM, Integer.MAX_VALUE);
    permits = new Semaphore((int) Math.max(MIN_STREAMS, streams), true);
    this.onWait = onWait;
  }

  /** Wraps the input of a stream, which waits for at most the time that the stream has left. */
  Input limit(InputStream input, LongSupplier remainingNanos) {
    return new Input(input, remainingNanos);
  }

  /** Is used by the one thread that serves the stream. */
  final class Input extends FilterInputStream {
    private final LongSupplier remainingNanos;
    private long count;
    private boolean limited = true;
    private boolean permitted;

    private Input(InputStream input, LongSupplier remainingNanos) {
      super(input);
      this.remainingNanos = remainingNanos;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
      if (limited && !permitted && count >= SMALL_BYTES) {
        acquire();
      }
      int read = in.read(buffer, offset, length);
      count += read;
      return read;
    }

    private void acquire() throws IOException {
      try {
        if (!permits.tryAcquire(0, NANOSECONDS)) {
          onWait.run();
          if (!permits.tryAcquire(remainingNanos.getAsLong(), NANOSECONDS)) {
            throw new SocketTimeoutException("too many large streams at once");
          }
        }
        permitted = true;
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
        throw new InterruptedIOException();
      }
    }

    /** Makes way for another stream, and no longer limits this one. */
    void release() {
      limited = false;
      if (permitted) {
        permitted = false;
        permits.release();
      }
    }
  }
}
