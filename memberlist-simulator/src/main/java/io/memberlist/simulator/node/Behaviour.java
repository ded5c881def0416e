package io.memberlist.simulator.node;

import java.time.Duration;

/**
 * What a node's process and machine are like; the configuration is not part of it.
 *
 * @param processingNanos what each received packet occupies the receiver for
 * @param receiveBuffer packets that may wait for that; more are dropped
 * @param pushPullNanos how long serving a push/pull takes; many may go on at a time
 * @param handlerNanos how long the application's message handler takes
 * @param clockStart what the node's monotonic clock reads when it starts; any value is possible
 * @param driftPartsPerBillion how much faster than true time that clock goes
 */
public record Behaviour(
    long processingNanos,
    int receiveBuffer,
    long pushPullNanos,
    long handlerNanos,
    long clockStart,
    long driftPartsPerBillion) {

  /** Everything takes no time, and the clock is right. */
  public static final Behaviour DEFAULT = new Behaviour(0, Integer.MAX_VALUE, 0, 0, 0, 0);

  /** A copy with a slow receiver. */
  public Behaviour withProcessing(Duration perPacket, int buffer) {
    return new Behaviour(
        perPacket.toNanos(), buffer, pushPullNanos, handlerNanos, clockStart, driftPartsPerBillion);
  }

  /** A copy that needs some time to serve a push/pull. */
  public Behaviour withPushPull(Duration each) {
    return new Behaviour(
        processingNanos,
        receiveBuffer,
        each.toNanos(),
        handlerNanos,
        clockStart,
        driftPartsPerBillion);
  }

  /** A copy with a slow message handler. */
  public Behaviour withHandler(Duration perMessage) {
    return new Behaviour(
        processingNanos,
        receiveBuffer,
        pushPullNanos,
        perMessage.toNanos(),
        clockStart,
        driftPartsPerBillion);
  }

  /** A copy with another clock. */
  public Behaviour withClock(long start, long drift) {
    return new Behaviour(processingNanos, receiveBuffer, pushPullNanos, handlerNanos, start, drift);
  }
}
