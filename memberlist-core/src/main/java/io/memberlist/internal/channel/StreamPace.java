package io.memberlist.internal.channel;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

/**
 * How long streams to one peer take. A sender cannot tell a slow stream from a blocked one, except
 * by those before it. So batches begin small, and grow as far as they have been seen to get
 * through.
 */
final class StreamPace {

  static final int MAX_BATCH_BYTES = 1024 * 1024;
  private static final int FIRST_BATCH_BYTES = 32 * 1024;
  private static final int MIN_BATCH_BYTES = 16 * 1024;

  /** What a stream may always take before packets join in. */
  private static final long HEAD_START_NANOS = MILLISECONDS.toNanos(200);

  /**
   * A batch should take about this long at most, since a blocked one is waited for twice as long.
   */
  private static final long BATCH_NANOS = MILLISECONDS.toNanos(1000);

  private static final long MAX_EXPECTED_NANOS = MILLISECONDS.toNanos(3000);

  private int batchBytes = FIRST_BATCH_BYTES;
  private long connectNanos;

  /** The time for a full batch. Both estimates rise at once and fall slowly. */
  private long batchNanos;

  int batchBytes() {
    return batchBytes;
  }

  /** Returns for how long after its start a stream has its bytes to itself. */
  long headStart(boolean connected) {
    long expected = connected ? batchNanos : connectNanos;
    return HEAD_START_NANOS + 2 * Math.min(expected, MAX_EXPECTED_NANOS);
  }

  void succeeded(int bytes, long nanosToConnect, long nanos) {
    connectNanos = Math.max(nanosToConnect, (connectNanos + nanosToConnect) / 2);
    long mostForAFullBatch = nanos * Math.max(1, batchBytes / Math.max(1, bytes));
    batchNanos = Math.max(nanos, (batchNanos + Math.min(batchNanos, mostForAFullBatch)) / 2);
    if (bytes < batchBytes) {
      return;
    }
    // Over a long distance it is the round trips that take the time, which larger batches save.
    long target = Math.max(BATCH_NANOS, 16 * nanosToConnect);
    if (2 * nanos <= target && batchBytes < MAX_BATCH_BYTES) {
      batchBytes *= 2;
      batchNanos = Math.max(batchNanos, 2 * nanos);
    } else if (nanos > 2 * target) {
      shrink();
    }
  }

  /** Also follows a failure, in case the network is too slow for a batch in {@code tcpTimeout}. */
  void shrink() {
    batchBytes = Math.max(batchBytes / 2, MIN_BATCH_BYTES);
  }
}
