package io.memberlist.internal.channel;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** What one link has on its way, and when it may send more. */
final class SendWindow {

  private static final long MIN_BUSY_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(2);
  private static final long MAX_BUSY_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  /** The bytes of one packet. A segment without bytes carries only the link's offsets and state. */
  static final class Segment {
    final long offset;
    final int length;
    final long firstSentAt;
    long sentAt;

    /** When the packet was last sent, or its repetition was postponed. */
    long waitsSince;

    int repetitions;

    /** Keeps packets that were repeated together from staying in step. It is from 0 to 1. */
    double jitter;

    Segment(long offset, int length, long firstSentAt) {
      this.offset = offset;
      this.length = length;
      this.firstSentAt = firstSentAt;
    }
  }

  /** The unconfirmed packets, in the order of their offsets. */
  final List<Segment> segments = new ArrayList<>(2);

  /** The offset of the first byte that no packet has carried. */
  long unsent;

  /** When the latest receipt came. */
  long answeredAt = Link.NEVER;

  /** Whether the receiver has confirmed an active frame last, and so takes silence for a gap. */
  boolean receiverExpectsMore;

  /** Whether bytes wait for a receipt to make way. The threads that take receipts read this. */
  volatile boolean holdsBack;

  boolean streaming;
  long nextStreamAt;
  boolean lastStreamFailed;

  /** Until this time, packets leave the bytes to the stream that carries them. */
  long packetsHeldUntil;

  /** The same for a stream that has connected, and is therefore more likely slow than blocked. */
  long packetsHeldIfConnected;

  /** When the running stream connected. Its worker sets this. */
  volatile long connectedAt = Link.NEVER;

  private boolean receiverBusy;

  /** The pause after the receiver last said that it is busy. It grows until bytes get through. */
  private long busyPause;

  long busyUntil;

  long packetsHeldUntil() {
    return connectedAt == Link.NEVER ? packetsHeldUntil : packetsHeldIfConnected;
  }

  boolean isReceiverBusy() {
    return receiverBusy;
  }

  /**
   * Takes what a receipt says about the receiver's room. A busy receiver keeps nothing that it has
   * not confirmed, so the link starts over after a pause. Receipts for what was sent before that
   * pause do not count: each of them would start over again, and the packets would multiply.
   */
  void answered(boolean busy, long sentAt, long now) {
    answeredAt = now;
    if (sentAt < busyUntil) {
      return;
    }
    receiverBusy = busy;
    if (busy) {
      busyPause = Math.min(Math.max(MIN_BUSY_PAUSE_NANOS, 2 * busyPause), MAX_BUSY_PAUSE_NANOS);
      busyUntil = now + busyPause;
      segments.clear();
      unsent = 0;
    }
  }

  /** Returns for how long the oldest unconfirmed packet has been repeated. */
  long oldestPacketAge(long now) {
    return segments.isEmpty() ? 0 : now - segments.get(0).firstSentAt;
  }

  void bytesConfirmed() {
    busyPause = 0;
  }

  /** Forgets the packets whose bytes are no longer needed. */
  void advanceTo(long needed) {
    segments.removeIf(segment -> segment.length > 0 && segment.offset + segment.length <= needed);
    if (segments.isEmpty() || unsent < needed) {
      unsent = needed; // with nothing on its way, the receiver has lost what it kept beyond
    }
  }
}
