package io.memberlist.internal.core;

import io.memberlist.internal.core.Output.StreamResult;
import io.memberlist.internal.timing.TimerQueue;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Tracks the pings that await an ack, and the streams that have not ended yet. */
final class AckHandlers {

  /**
   * Waits for an ack. Exactly one of {@link #acked} and {@link #expired} is called, unless the wait
   * is cancelled.
   */
  @FunctionalInterface
  interface AckHandler {

    /** Receives the ack, after which its sequence number is no longer awaited. */
    void acked(byte @Nullable [] payload, long receivedNanos, long now);

    /** Receives a nack. An ack may still follow. */
    default void nacked() {}

    /** Is called if no ack came in time. */
    default void expired(long now) {}
  }

  /** Receives the result of a stream that the protocol has started. */
  @FunctionalInterface
  interface StreamHandler {
    void ended(StreamResult result, long now);
  }

  private record Waiting(AckHandler handler, TimerQueue.Timer timer) {}

  private final TimerQueue timers;
  private final Map<Integer, Waiting> waiting = new HashMap<>();
  private final Map<Long, StreamHandler> streams = new HashMap<>();
  private int sequence;
  private long lastStreamId;

  AckHandlers(TimerQueue timers) {
    this.timers = timers;
  }

  /** Returns the next sequence number, which wraps at 31 bits because channels use the rest. */
  int nextSeqNo() {
    return ++sequence & Integer.MAX_VALUE;
  }

  /** Waits for the ack with that number until {@code deadline}. */
  void await(int seqNo, long deadline, AckHandler handler) {
    var timer =
        timers.schedule(
            deadline,
            now -> {
              waiting.remove(seqNo);
              handler.expired(now);
            });
    var replaced = waiting.put(seqNo, new Waiting(handler, timer));
    if (replaced != null) {
      timers.cancel(replaced.timer);
    }
  }

  /** Stops waiting for the ack, without calling its handler. */
  void cancel(int seqNo) {
    take(seqNo);
  }

  private @Nullable AckHandler take(int seqNo) {
    var entry = waiting.remove(seqNo);
    if (entry == null) {
      return null;
    }
    timers.cancel(entry.timer);
    return entry.handler;
  }

  void ack(int seqNo, byte @Nullable [] payload, long receivedNanos, long now) {
    var handler = take(seqNo);
    if (handler != null) {
      handler.acked(payload, receivedNanos, now);
    }
  }

  void nack(int seqNo) {
    var entry = waiting.get(seqNo);
    if (entry != null) {
      entry.handler.nacked();
    }
  }

  /** Returns the number of acks that are awaited. */
  int size() {
    return waiting.size();
  }

  /** Registers the handler of a new stream, and returns the stream's id. */
  long registerStream(StreamHandler handler) {
    streams.put(++lastStreamId, handler);
    return lastStreamId;
  }

  /** Stops waiting for the stream, without calling its handler. */
  void abandonStream(long id) {
    streams.remove(id);
  }

  void streamEnded(long id, StreamResult result, long now) {
    var handler = streams.remove(id);
    if (handler != null) {
      handler.ended(result, now);
    }
  }
}
