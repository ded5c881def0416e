package io.memberlist.internal.channel;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.memberlist.internal.channel.Attempts.Attempt;
import io.memberlist.internal.channel.Frame.Activity;
import io.memberlist.internal.channel.Frame.Data;
import io.memberlist.internal.channel.Frame.Forward;
import io.memberlist.internal.channel.Frame.Receipt;
import io.memberlist.internal.channel.Frame.Status;
import io.memberlist.internal.channel.SendWindow.Segment;
import io.memberlist.metrics.Metric;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Transmits the bytes of channel messages to their receivers. Small amounts go in UDP packets,
 * which are retransmitted until confirmed. Large amounts go in batches over TCP, while the next
 * batch accumulates. If one transport does not get through, the other is used as well, and both
 * then try another member as a relay.
 */
final class Transmitter {

  /** With more unsent bytes than this for one receiver on one channel, TCP replaces UDP. */
  private static final int BULK_BYTES = 8 * 1024;

  /**
   * The approximate limit on unconfirmed packets of all links, so that they and their acks do not
   * crowd the failure detector's probes out of the socket buffers.
   */
  private static final int MAX_PACKETS = 1024;

  private static final int MAX_PACKETS_PER_LINK = 32;
  private static final int MIN_PACKETS_PER_LINK = 2;
  private static final int MIN_SEGMENT_BYTES = 64;

  /**
   * How long the rate limit may postpone a retransmission to a receiver that expects more data.
   * Even with one retransmission time-out added, the delay stays under 6 s, well below the 10 s of
   * silence after which the receiver reports message loss.
   */
  private static final long MAX_POSTPONED_NANOS = TimeUnit.SECONDS.toNanos(3);

  /**
   * An overloaded node that is sending on at least this many links (pairs of receiver and channel)
   * rate-limits new packets too, not only retransmissions.
   */
  private static final int MANY_LINKS = 64;

  /**
   * The interval at which new packets that the rate limit has refused are tried again. The retries
   * for all receivers and channels happen at the same moment.
   */
  private static final long HOLD_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  /**
   * Once a message has waited this long, the rate limit on new packets no longer delays it, because
   * 10 s later the sender would discard it as too old.
   */
  private static final long MAX_HELD_NANOS = TimeUnit.SECONDS.toNanos(50);

  /** The longest retransmission time-out of a stopping node, whose shutdown waits only briefly. */
  private static final long MAX_WAIT_IF_STOPPING_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  /** What the transmitter needs from the sender, under whose lock it runs. */
  interface Context {
    /** Runs an action once the lock has been released. */
    void afterUnlock(Runnable action);

    /** Runs an action under the lock, soon. Any thread may call this. */
    default void submit(Runnable action) {
      submit(action, () -> true);
    }

    /**
     * Queues an action for the send loop's next round, and wakes the loop if the action is urgent.
     */
    void submit(Runnable action, BooleanSupplier urgent);

    /** Makes the sender check again what to send on a link (to one receiver on one channel). */
    void changed(Link link);

    /** Marks all links of a peer as changed, so that the sender processes them again. */
    void changed(Peer peer);

    /**
     * Tells the sender that an answer has shown whether the peer supports channels, or which
     * session id the peer has. That id changes whenever the peer restarts.
     */
    void identified(Peer peer);

    /**
     * Returns the number of links that have something to send, but at most {@code max}. It is at
     * least 1 even if there are none, so that callers can divide by it.
     */
    int busyLinks(int max);

    /**
     * Returns the state (active, idle or closed) of an outgoing message sequence (link) that its
     * receiver should be told now.
     */
    Activity activity(Link link, long now);

    @Nullable Peer pickRelay(Peer target, long now);

    LocalHealth health();
  }

  private final ChannelHost host;
  private final Pings pings;
  private final Context context;
  private final Attempts attempts;
  private final StreamSender batches;
  private final RepairBudget repetitions;
  private final RepairBudget relays;
  private final RepairBudget firstPackets;
  private final SplittableRandom jitter;

  /** When this node began to leave or shut down, or {@code NEVER}. */
  private long stoppingSince = Link.NEVER;

  Transmitter(ChannelHost host, Pings pings, long session, Context context) {
    this.host = host;
    this.pings = pings;
    this.context = context;
    attempts = new Attempts(host, session, context);
    batches = new StreamSender(host, pings, context, attempts);
    jitter = new SplittableRandom(session);
    repetitions = new RepairBudget(host, context, "repetitions", Metric.CHANNEL_POSTPONED_PACKET);
    relays = new RepairBudget(host, context, "relays", Metric.CHANNEL_POSTPONED_RELAY);
    firstPackets = new RepairBudget(host, context, "packets", Metric.CHANNEL_POSTPONED_PACKET);
  }

  /**
   * Notes whether this node is stopping. It then holds no new packet back, and repeats each earlier
   * one at once. Later repetitions stay rate-limited, since they would use up a CPU quota.
   */
  void setStopping(boolean stopping, long now) {
    stoppingSince = stopping ? now : Link.NEVER;
  }

  boolean isStopping() {
    return stoppingSince != Link.NEVER;
  }

  /**
   * Sends what is due for one receiver on one channel (a link), by UDP or TCP, and returns when to
   * call again.
   */
  long transmit(Link link, long now) {
    var sendWindow = link.sendWindow;
    sendWindow.holdsBack = true;
    if (now < sendWindow.busyUntil) {
      return sendWindow.busyUntil;
    }
    sendWindow.advanceTo(link.needed());
    long end = sendWindow.isReceiverBusy() ? link.needed() : link.end;
    boolean bulk = end - sendWindow.unsent > BULK_BYTES;
    long streamDue = Long.MAX_VALUE;
    if (!sendWindow.streaming && (bulk || packetsFail(link, now))) {
      streamDue = batches.offer(link, end, bulk, now);
    }
    long heldUntil = sendWindow.packetsHeldUntil();
    if (now < heldUntil) {
      return Math.min(streamDue, heldUntil);
    }
    return Math.min(streamDue, sendPackets(link, end, now));
  }

  /** Sends a frame without messages directly, and does nothing if no answer comes. */
  void sendOnce(Link link, long now) {
    sendPacket(link, new Segment(0, 0, now), attempts.data(link, 0, 0, now), null, now);
  }

  /**
   * Returns whether UDP packets fail, so that TCP should be tried. The oldest unconfirmed packet is
   * checked separately, because a path may always drop a large packet while it lets small ones
   * through.
   */
  private static boolean packetsFail(Link link, long now) {
    var route = link.peer.route;
    return route.isMute(now) || link.sendWindow.oldestPacketAge(now) > route.muteAfter(now);
  }

  /**
   * Retransmits overdue packets, sends new ones, and returns when to call again. A peer that does
   * not answer gets only the oldest packet.
   */
  private long sendPackets(Link link, long end, long now) {
    var sendWindow = link.sendWindow;
    var segments = sendWindow.segments;
    var peer = link.peer;
    boolean silent = peer.route.isSilent(now);
    long due = Long.MAX_VALUE;
    for (var segment : silent && !segments.isEmpty() ? segments.subList(0, 1) : segments) {
      if (dueAt(peer, segment, now) <= now || segment.sentAt < stoppingSince) {
        repeat(link, segment, now);
      }
      due = Math.min(due, dueAt(peer, segment, now));
    }
    if (needsBudget(link, end, silent, now) && !firstPackets.tryStart(now)) {
      return Math.min(due, now - now % HOLD_NANOS + HOLD_NANOS);
    }
    int sent = segments.size();
    int window = silent ? 1 : packetsPerLink();
    while (sendWindow.unsent < end
        && segments.size() < window
        && sendWindow.unsent - link.needed() < Reassembly.WINDOW_BYTES) {
      int room = segmentBytes(link);
      if (end - sendWindow.unsent < room && segments.size() >= MIN_PACKETS_PER_LINK) {
        // Delay this partly filled packet until the next ack, so more messages can share it.
        break;
      }
      startSegment(link, (int) Math.min(room, end - sendWindow.unsent), now);
    }
    if (segments.isEmpty()) {
      startSegment(link, 0, now);
    }
    sendWindow.holdsBack = sendWindow.unsent < link.end;
    return segments.size() > sent ? Math.min(due, dueAt(peer, segments.get(sent), now)) : due;
  }

  /**
   * Returns whether the next new packet for one receiver on one channel (a link) is subject to the
   * rate limit. Without the limit, overloaded nodes that send to many peers would queue so many
   * packets that every ack would miss its time-out, and retransmissions would keep the queues full.
   */
  private boolean needsBudget(Link link, long end, boolean silent, long now) {
    if (isStopping()
        || !context.health().isOverloaded(now)
        || context.busyLinks(MANY_LINKS) < MANY_LINKS) {
      return false;
    }
    var sendWindow = link.sendWindow;
    var oldest = link.oldest();
    if (oldest != null && now - oldest.sentAt >= MAX_HELD_NANOS) {
      return false;
    }
    // If no packet is in flight and the receiver expects more data, skip the rate limit: the
    // receiver would report the silence as message loss.
    return sendWindow.segments.isEmpty()
        ? !sendWindow.receiverExpectsMore
        : !silent && sendWindow.segments.size() < MIN_PACKETS_PER_LINK && sendWindow.unsent < end;
  }

  private long dueAt(Peer peer, Segment segment, long now) {
    long wait = peer.route.retransmitAfter(segment.repetitions, segment.jitter, now);
    wait = isStopping() ? Math.min(wait, MAX_WAIT_IF_STOPPING_NANOS) : wait;
    // Cap the wait while this node needs a quick answer from the peer. The peer's start time is
    // computed from the uptime in its answer, and is imprecise if the round trip was long. With an
    // imprecise start time, the peer might get messages that were sent before it started.
    return segment.waitsSince
        + (peer.awaitsPromptAnswer() ? Math.min(wait, Route.MAX_TIMEOUT_NANOS) : wait);
  }

  private void repeat(Link link, Segment segment, long now) {
    segment.jitter = jitter.nextDouble();
    if (!isUrgent(link, segment, now)
        && link.peer.route.mayBeQueued(segment.sentAt, now)
        && !repetitions.tryStart(now)) {
      segment.waitsSince = now;
    } else {
      segment.repetitions++;
      sendPacket(link, segment, now);
    }
  }

  /**
   * Returns whether a retransmission must bypass the rate limit, so that the receiver does not time
   * out and report a loss. It is false if this node is so overloaded that it processes answers
   * seconds late: the node is then about to be declared dead, and more packets would hasten that.
   */
  private boolean isUrgent(Link link, Segment segment, long now) {
    return segment.sentAt < stoppingSince
        || (link.sendWindow.receiverExpectsMore
            && now - segment.sentAt >= MAX_POSTPONED_NANOS
            && context.health().lateness(now) < MAX_POSTPONED_NANOS);
  }

  private int packetsPerLink() {
    int share = MAX_PACKETS / context.busyLinks(MAX_PACKETS / MIN_PACKETS_PER_LINK);
    return Math.min(share, MAX_PACKETS_PER_LINK);
  }

  /**
   * Returns the maximum payload of a packet on this link. It leaves room to send the packet through
   * a relay whose name is up to 32 bytes longer than the peer's.
   */
  private int segmentBytes(Link link) {
    int names = (host.localName() + link.channel + link.peer.name).getBytes(UTF_8).length;
    int room = host.packetRoom(link.peer.name) - Data.HEADER_BYTES - Forward.HEADER_BYTES - 32;
    return Math.max(MIN_SEGMENT_BYTES, room - names);
  }

  private void startSegment(Link link, int length, long now) {
    var segment = new Segment(link.sendWindow.unsent, length, now);
    link.sendWindow.unsent += length;
    link.sendWindow.segments.add(segment);
    sendPacket(link, segment, now);
  }

  private void sendPacket(Link link, Segment segment, long now) {
    var route = link.peer.route;
    long offset = Math.max(segment.offset, link.needed());
    int length = (int) Math.max(0, segment.offset + segment.length - offset);
    var data = attempts.data(link, offset, length, now);
    segment.sentAt = now;
    segment.waitsSince = now;
    if (route.sendsDirectly(now)) {
      sendPacket(link, segment, data, null, now);
    }
    boolean trial = route.isSilent(now);
    var relay = trial ? context.pickRelay(link.peer, now) : route.packetRelay;
    if (relay != null && (!trial || relays.tryStart(now))) {
      sendPacket(link, segment, data, relay, now);
    }
  }

  private void sendPacket(Link link, Segment segment, Data data, @Nullable Peer relay, long now) {
    var attempt = new Attempt(link, link.sendWindow, relay, data.activity(), data.end(), now);
    var to = (relay == null ? link.peer : relay).knownNode();
    var frame = relay == null ? data : new Forward(link.peer.name, data);
    boolean plain = relay == null && link.id != 0 && data.activity() == Activity.ACTIVE;
    long id = link.id;
    long peerSession = link.peerSession;
    Consumer<Receipt> onReceipt =
        receipt -> {
          long at = host.uptime();
          boolean routine = plain && confirms(receipt, peerSession, id, segment);
          context.submit(
              () -> packetAnswered(attempt, segment, receipt, at),
              () -> !routine || attempt.sendWindow().holdsBack);
        };
    context.afterUnlock(() -> pings.sendPacket(to, frame, onReceipt));
  }

  /**
   * Returns whether the receiver's answer (receipt) only confirms that this packet has arrived.
   * Such a receipt need not wake the send loop, which processes queued receipts before it
   * retransmits anything.
   */
  private static boolean confirms(Receipt receipt, long session, long link, Segment segment) {
    return receipt.status() == Status.ACCEPTED
        && receipt.session() == session
        && receipt.link() == link
        && receipt.next() == segment.offset + segment.length;
  }

  private void packetAnswered(Attempt attempt, Segment segment, Receipt receipt, long now) {
    if (!attempts.isPlainAckOfRelay(attempt, receipt, now)) {
      attempt.link().peer.route.packetAnswered(attempt.relay(), attempt.sentAt(), now);
      attempt.sendWindow().segments.remove(segment);
      attempts.take(attempt, receipt, now);
      context.changed(attempt.link());
    }
  }
}
