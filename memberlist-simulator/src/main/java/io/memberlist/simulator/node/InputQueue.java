package io.memberlist.simulator.node;

import io.memberlist.simulator.time.SimClock;
import java.util.ArrayDeque;

/**
 * Holds a node's inputs while it cannot handle them: all of them while it is paused or blocked, and
 * packets while it is still processing earlier ones.
 */
final class InputQueue {

  private final SimClock clock;
  private final ArrayDeque<Runnable> deferred = new ArrayDeque<>();

  /** The packets of a slow receiver. The head is the one being processed. */
  private final ArrayDeque<Runnable> receiveBuffer = new ArrayDeque<>();

  private long processingNanos;
  private int receiveBufferSize = Integer.MAX_VALUE;
  private boolean processing;
  private int deferredPackets;
  private boolean stopped;
  private long dropped;
  private int epoch;

  InputQueue(SimClock clock) {
    this.clock = clock;
  }

  void setBehaviour(Behaviour behaviour) {
    processingNanos = behaviour.processingNanos();
    receiveBufferSize = behaviour.receiveBuffer();
  }

  /** Returns the number of packets dropped because the receive buffer was full. */
  long dropped() {
    return dropped;
  }

  boolean stopped() {
    return stopped;
  }

  void stop() {
    stopped = true;
  }

  /** Runs the deferred inputs in order, and continues to process packets at the node's speed. */
  void resume() {
    stopped = false;
    deferredPackets = 0;
    while (!stopped && !deferred.isEmpty()) {
      deferred.remove().run();
    }
    processNext();
  }

  /** Discards all inputs, because the process has exited. */
  void clear() {
    stopped = false;
    deferred.clear();
    deferredPackets = 0;
    receiveBuffer.clear();
    processing = false;
    epoch++;
  }

  void offer(Runnable input) {
    if (stopped) {
      deferred.add(input);
    } else {
      input.run();
    }
  }

  boolean handlesPacketsImmediately() {
    return !stopped && processingNanos == 0;
  }

  void offerPacket(Runnable packet) {
    if (processingNanos > 0) {
      bufferPacket(packet);
    } else if (!stopped) {
      packet.run();
    } else if (deferredPackets < receiveBufferSize) {
      deferredPackets++;
      deferred.add(packet);
    } else {
      dropped++;
    }
  }

  private void bufferPacket(Runnable packet) {
    if (receiveBuffer.size() < receiveBufferSize) {
      receiveBuffer.add(packet);
      processNext();
    } else {
      dropped++;
    }
  }

  private void processNext() {
    if (stopped || processing || receiveBuffer.isEmpty()) {
      return;
    }
    processing = true;
    int startEpoch = epoch;
    clock.at(
        clock.now() + processingNanos,
        () -> {
          if (startEpoch == epoch) {
            finishProcessing();
          }
        });
  }

  private void finishProcessing() {
    processing = false;
    if (!stopped) {
      receiveBuffer.remove().run();
      processNext();
    }
  }
}
