package io.memberlist.internal.channel;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

/**
 * Estimates how long TCP streams to one peer take, and chooses the batch size: the bytes sent per
 * stream. Only the duration of earlier streams lets a sender tell a slow stream from a blocked one,
 * so batches begin small and grow while they are delivered quickly.
 */
final class StreamPace {

  static final int MAX_BATCH_BYTES = 1024 * 1024;
  private static final int FIRST_BATCH_BYTES = 32 * 1024;
  private static final int MIN_BATCH_BYTES = 16 * 1024;

  /** The minimum time that a TCP stream gets to deliver its bytes before UDP is tried as well. */
  private static final long HEAD_START_NANOS = MILLISECONDS.toNanos(200);

  /**
   * How long one TCP stream should take to deliver its bytes (a batch). It is short because, if the
   * stream hangs, the sender waits twice the expected time before it falls back to UDP.
   */
  private static final long BATCH_NANOS = MILLISECONDS.toNanos(1000);

  private static final long MAX_EXPECTED_NANOS = MILLISECONDS.toNanos(3000);

  private int batchBytes = FIRST_BATCH_BYTES;
  private long connectNanos;
  private long lowConnectNanos = MAX_EXPECTED_NANOS;

  /**
   * The estimated time to deliver {@link #batchBytes} over one TCP stream. Like {@link
   * #connectNanos}, it rises at once after a slow stream and falls gradually after fast ones.
   */
  private long batchNanos;

  int batchBytes() {
    return batchBytes;
  }

  /** Returns a lower estimate of the time to connect, which falls at once and rises slowly. */
  long lowConnectNanos() {
    return lowConnectNanos;
  }

  /** Returns how long to wait after a TCP stream's start before its bytes are also sent by UDP. */
  long headStart(boolean connected) {
    long expected = connected ? batchNanos : connectNanos;
    return HEAD_START_NANOS + 2 * Math.min(expected, MAX_EXPECTED_NANOS);
  }

  void succeeded(int bytes, long nanosToConnect, long nanos) {
    connectNanos = Math.max(nanosToConnect, (connectNanos + nanosToConnect) / 2);
    lowConnectNanos = Math.min(nanosToConnect, (7 * lowConnectNanos + nanosToConnect) / 8);
    long mostForAFullBatch = nanos * Math.max(1, batchBytes / Math.max(1, bytes));
    batchNanos = Math.max(nanos, (batchNanos + Math.min(batchNanos, mostForAFullBatch)) / 2);
    if (bytes < batchBytes) {
      return;
    }
    // Allow more time on a high-latency path: round trips dominate there, and larger batches need
    // fewer of them.
    long target = Math.max(BATCH_NANOS, 16 * nanosToConnect);
    if (2 * nanos <= target && batchBytes < MAX_BATCH_BYTES) {
      batchBytes *= 2;
      batchNanos = Math.max(batchNanos, 2 * nanos);
    } else if (nanos > 2 * target) {
      shrink();
    }
  }

  /**
   * Halves the batch size. This is also called after a failed stream, in case the network is too
   * slow to carry a batch within {@code tcpTimeout}.
   */
  void shrink() {
    batchBytes = Math.max(batchBytes / 2, MIN_BATCH_BYTES);
  }
}
