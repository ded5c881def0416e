package io.memberlist.simulator.node;

import io.memberlist.simulator.time.SimClock;
import java.util.ArrayDeque;

/**
 * What waits in front of a node: everything while its process is stopped, everything from outside
 * while it is blocked, packets while it is busy with earlier ones.
 */
final class InputQueue {

  private final SimClock clock;
  private final ArrayDeque<Runnable> deferred = new ArrayDeque<>();

  /** Receive buffer of a node that takes its time for each; the first is in process. */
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

  /** Packets that found the receive buffer full. */
  long dropped() {
    return dropped;
  }

  boolean stopped() {
    return stopped;
  }

  void stop() {
    stopped = true;
  }

  /** Handles everything that has waited, in order; packets as fast as the node can. */
  void resume() {
    stopped = false;
    deferredPackets = 0;
    while (!stopped && !deferred.isEmpty()) {
      deferred.remove().run();
    }
    processNext();
  }

  /** The process ended: what waited is gone. */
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

  /** Whether a packet that comes now is handled at once. */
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
