package io.memberlist.internal.channel;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import org.jspecify.annotations.Nullable;

/**
 * How one peer is reached at present: by UDP or TCP, directly or through another member (a relay).
 *
 * <p>An unanswered packet is either lost or waiting in a queue. Retransmissions and relays help
 * against loss, but make queues longer. So a route waits longer while answers arrive late, whether
 * from this peer or from all peers. Missing answers alone never count as a sign of queueing.
 */
final class Route {

  /**
   * The minimum connect time-out. It can be short, because a new connection attempt is as good as
   * waiting for TCP to retransmit a lost SYN.
   */
  static final long CONNECT_TIMEOUT_NANOS = MILLISECONDS.toNanos(1000);

  /**
   * An unanswered packet counts as possibly still queued, rather than lost, until its age reaches
   * this multiple of the recently measured queueing delay.
   */
  static final int PATIENCE_FACTOR = 4;

  static final long MIN_TIMEOUT_NANOS = MILLISECONDS.toNanos(20);
  static final long MAX_TIMEOUT_NANOS = MILLISECONDS.toNanos(1000);

  /**
   * The maximum retransmission time-out while answers arrive late. With jitter it stays under 3 s,
   * well below the 10 s of silence after which a receiver reports message loss.
   */
  private static final long MAX_PATIENT_TIMEOUT_NANOS = MILLISECONDS.toNanos(2400);

  /**
   * How often the retransmission time-out of a packet may double. A higher limit would only delay
   * recovery after a brief network outage.
   */
  private static final int MAX_DOUBLINGS = 2;

  private static final long MAX_BACKOFF_NANOS = MILLISECONDS.toNanos(500);
  private static final long MIN_MUTE_NANOS = MILLISECONDS.toNanos(250);

  /**
   * A stream overtakes queued packets and so seems to help, but costs as much CPU as six of them.
   * An overloaded node therefore waits for as long as the receiver's time-out of 10 s allows.
   */
  private static final long MIN_MUTE_IF_OVERLOADED_NANOS = MILLISECONDS.toNanos(6000);

  /** Packets that are unanswered for this long count as blocked, however late others are. */
  private static final long LONGEST_QUEUE_NANOS = MILLISECONDS.toNanos(20_000);

  private static final long DIRECT_RETRY_NANOS = MILLISECONDS.toNanos(200);
  private static final long ANSWERED = Long.MAX_VALUE;

  private final LocalHealth health;
  private final RoundTrip roundTrip = new RoundTrip();
  private final Lateness lateness = new Lateness();
  private long newestAnsweredSentAt = Link.NEVER;
  private long streamSucceededAt = Link.NEVER;
  private long unansweredSince = ANSWERED;
  private long directSentAt = Link.NEVER;
  private long directAnswerAt = Link.NEVER;

  /** The member that relays packets to the peer, or null if they go directly. */
  @Nullable Peer packetRelay;

  /** The member that relays TCP streams to the peer, or null if they go directly. */
  @Nullable Peer streamRelay;

  boolean lastStreamSucceeded;

  final StreamPace pace = new StreamPace();

  Route(LocalHealth health) {
    this.health = health;
  }

  /** Returns the lower bound of the retransmission time-out, which assumes no queueing delay. */
  private long shortestTimeout() {
    return Math.min(MIN_TIMEOUT_NANOS + 2 * roundTrip.low(), MAX_TIMEOUT_NANOS);
  }

  private long timeout(long now) {
    return timeout(0, MAX_TIMEOUT_NANOS, now);
  }

  private long timeout(int doublings, long most, long now) {
    long expected = Math.max(roundTrip.smoothed(), 2 * health.lateness(now));
    long measured = Math.min(Math.max(roundTrip.high(), expected << doublings), most);
    return Math.max(shortestTimeout(), measured);
  }

  /**
   * Returns the age up to which an unanswered packet may be delayed rather than lost, judging by
   * how late recent answers were.
   */
  private long patience(long now) {
    long lateBy = Math.max(lateness.get(now), health.lateness(now));
    return PATIENCE_FACTOR * lateBy;
  }

  private long silence(long now) {
    return Math.max(0, now - unansweredSince);
  }

  /**
   * Returns how long to wait for an acknowledgement before retransmitting. The time grows with the
   * packet's retransmissions and with how long the peer has not answered.
   *
   * @param jitter a random number from 0 to 1
   */
  long retransmitAfter(int repetitions, double jitter, long now) {
    long most = Math.min(Math.max(MAX_TIMEOUT_NANOS, patience(now)), MAX_PATIENT_TIMEOUT_NANOS);
    long wait = timeout(Math.min(repetitions, MAX_DOUBLINGS), most, now);
    wait += (long) (jitter * (wait - shortestTimeout()) / 4);
    return Math.max(wait, Math.min(silence(now) / 4, MAX_BACKOFF_NANOS));
  }

  /**
   * Returns whether an unanswered packet may be delayed in a queue rather than lost: it is recent,
   * and no packet sent after it has been answered.
   */
  boolean mayBeQueued(long sentAt, long now) {
    return newestAnsweredSentAt <= sentAt && now - sentAt < patience(now);
  }

  long connectTimeout(long now) {
    return Math.max(CONNECT_TIMEOUT_NANOS, 4 * timeout(now));
  }

  /**
   * Returns whether the peer has not answered for so long (the time for about three attempts) that
   * sending through another member should be tried.
   */
  boolean isSilent(long now) {
    return silence(now) > Math.max(2 * timeout(now), patience(now));
  }

  /** Returns whether UDP packets have gone unanswered for so long that TCP should be tried. */
  boolean isMute(long now) {
    return silence(now) > muteAfter(now);
  }

  long muteAfter(long now) {
    long least = health.isOverloaded(now) ? MIN_MUTE_IF_OVERLOADED_NANOS : MIN_MUTE_NANOS;
    long nanos = Math.max(least, 5 * timeout(now));
    return streamsWork() ? nanos : Math.max(nanos, patience(now));
  }

  /** Returns whether TCP gets through to a peer that does not answer UDP packets. */
  boolean streamsWork() {
    return lastStreamSucceeded && streamSucceededAt >= unansweredSince;
  }

  /** Returns whether the peer has not been reached lately by any means. */
  boolean isDoubtful(long now) {
    return isMute(now) && !lastStreamSucceeded;
  }

  /**
   * Notes that a packet is being sent, and returns whether to send it directly. While a relay is in
   * use, an occasional packet also goes directly, to test whether that path works again.
   */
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

  void packetAnswered(@Nullable Peer relay, long sentAt, long now) {
    long lateBy = roundTrip.add(now - sentAt);
    lateness.add(lateBy, now);
    health.answered(this, lateBy, now);
    newestAnsweredSentAt = Math.max(newestAnsweredSentAt, sentAt);
    unansweredSince = ANSWERED;
    if (relay == null) {
      directAnswerAt = now;
      packetRelay = null;
      streamRelay = null;
    } else if (directAnswerAt < sentAt) {
      packetRelay = relay;
    }
  }

  /** On an overloaded node, a stream may only have overtaken packets that wait in a queue. */
  void streamSucceeded(long now) {
    lastStreamSucceeded = true;
    if (!health.isOverloaded(now) || silence(now) > LONGEST_QUEUE_NANOS) {
      streamSucceededAt = now;
    }
  }

  /** Notes a failed TCP transfer, and returns whether the next one should go through a relay. */
  boolean streamFailed(long now) {
    boolean wasDirect = streamRelay == null;
    lastStreamSucceeded = false;
    streamRelay = null;
    pace.shrink();
    return wasDirect && (packetRelay != null || isMute(now));
  }
}
