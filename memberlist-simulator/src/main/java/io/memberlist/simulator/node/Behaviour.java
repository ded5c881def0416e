package io.memberlist.simulator.node;

import java.time.Duration;

/**
 * The speed and the clock of a simulated machine, as opposed to the node's configuration.
 *
 * @param processingNanos how long the node takes to process each received packet
 * @param receiveBuffer how many packets may wait for processing before more are dropped
 * @param pushPullNanos how long the node takes to serve a push/pull; several may run at once
 * @param handlerNanos how long the application's message handler takes
 * @param clockStart the first reading of the node's monotonic clock, which may be any value
 * @param driftPartsPerBillion how much faster than virtual time that clock runs
 */
public record Behaviour(
    long processingNanos,
    int receiveBuffer,
    long pushPullNanos,
    long handlerNanos,
    long clockStart,
    long driftPartsPerBillion) {

  /** A machine that takes no time for anything and has an exact clock. */
  public static final Behaviour DEFAULT = new Behaviour(0, Integer.MAX_VALUE, 0, 0, 0, 0);

  /** Returns a copy that processes packets slowly and buffers a limited number of them. */
  public Behaviour withProcessing(Duration perPacket, int buffer) {
    return new Behaviour(
        perPacket.toNanos(), buffer, pushPullNanos, handlerNanos, clockStart, driftPartsPerBillion);
  }

  /** Returns a copy that takes the given time to serve a push/pull. */
  public Behaviour withPushPull(Duration each) {
    return new Behaviour(
        processingNanos,
        receiveBuffer,
        each.toNanos(),
        handlerNanos,
        clockStart,
        driftPartsPerBillion);
  }

  /** Returns a copy whose message handler takes the given time. */
  public Behaviour withHandler(Duration perMessage) {
    return new Behaviour(
        processingNanos,
        receiveBuffer,
        pushPullNanos,
        perMessage.toNanos(),
        clockStart,
        driftPartsPerBillion);
  }

  /** Returns a copy whose clock has the given first reading and drift, in parts per billion. */
  public Behaviour withClock(long start, long drift) {
    return new Behaviour(processingNanos, receiveBuffer, pushPullNanos, handlerNanos, start, drift);
  }
}
