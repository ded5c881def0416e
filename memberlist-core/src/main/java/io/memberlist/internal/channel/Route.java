package io.memberlist.internal.channel;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import org.jspecify.annotations.Nullable;

/** How one peer is reached at present: by packets or streams, directly or through a relay. */
final class Route {

  /** A new attempt is as good as TCP's own repetition of a lost request to connect. */
  static final long CONNECT_TIMEOUT_NANOS = MILLISECONDS.toNanos(1000);

  private static final long MIN_TIMEOUT_NANOS = MILLISECONDS.toNanos(20);
  private static final long MAX_TIMEOUT_NANOS = MILLISECONDS.toNanos(1000);
  private static final long MAX_BACKOFF_NANOS = MILLISECONDS.toNanos(500);
  private static final long MIN_MUTE_NANOS = MILLISECONDS.toNanos(250);
  private static final long DIRECT_RETRY_NANOS = MILLISECONDS.toNanos(200);
  private static final long ANSWERED = Long.MAX_VALUE;

  private long roundTrip = MILLISECONDS.toNanos(10);
  private long unansweredSince = ANSWERED;
  private long directSentAt = Link.NEVER;
  private long directAnswerAt = Link.NEVER;

  /** The member through which packets are answered, or null if they go directly. */
  @Nullable Peer packetRelay;

  /** The member through which streams go, or null if they go directly. */
  @Nullable Peer streamRelay;

  boolean lastStreamSucceeded;

  final StreamPace pace = new StreamPace();

  private long timeout() {
    return Math.min(MIN_TIMEOUT_NANOS + 2 * roundTrip, MAX_TIMEOUT_NANOS);
  }

  private long silence(long now) {
    return Math.max(0, now - unansweredSince);
  }

  /** Returns how long to wait for a receipt, which grows with the peer's silence. */
  long retransmitAfter(long now) {
    return Math.max(timeout(), Math.min(silence(now) / 4, MAX_BACKOFF_NANOS));
  }

  long connectTimeout() {
    return Math.max(CONNECT_TIMEOUT_NANOS, 4 * timeout());
  }

  /** Returns whether about three packets in a row went unanswered, so that a relay is tried. */
  boolean isSilent(long now) {
    return silence(now) > 2 * timeout();
  }

  /** Returns whether packets have gone unanswered for so long that streams are tried. */
  boolean isMute(long now) {
    return silence(now) > muteAfter();
  }

  long muteAfter() {
    return Math.max(MIN_MUTE_NANOS, 5 * timeout());
  }

  /** Returns whether the peer has not been reached lately by any means. */
  boolean isDoubtful(long now) {
    return isMute(now) && !lastStreamSucceeded;
  }

  /** Notes that a packet is sent, and returns whether it goes directly, if only as a trial. */
  boolean sendsDirectly(long now) {
    if (isSilent(now)) {
      packetRelay = null;
    }
    unansweredSince = Math.min(unansweredSince, now);
    boolean direct = packetRelay == null || directSentAt < now - DIRECT_RETRY_NANOS;
    if (direct) {
      directSentAt = now;
    }
    return direct;
  }

  /** The estimate falls at once and rises slowly, so that one pause does not slow later repairs. */
  void packetAnswered(@Nullable Peer relay, long sentAt, long now) {
    long sample = Math.min(now - sentAt, MAX_TIMEOUT_NANOS);
    roundTrip = Math.min(sample, roundTrip + (sample - roundTrip) / 8);
    unansweredSince = ANSWERED;
    if (relay == null) {
      directAnswerAt = now;
      packetRelay = null;
      streamRelay = null;
    } else if (directAnswerAt < sentAt) {
      packetRelay = relay;
    }
  }

  /** Notes a failed stream, and returns whether the next one should go through a relay. */
  boolean streamFailed(long now) {
    boolean wasDirect = streamRelay == null;
    lastStreamSucceeded = false;
    streamRelay = null;
    pace.shrink();
    return wasDirect && (packetRelay != null || isMute(now));
  }
}
