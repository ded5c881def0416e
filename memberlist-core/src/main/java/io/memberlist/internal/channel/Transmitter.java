package io.memberlist.internal.channel;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.memberlist.internal.channel.Flight.Segment;
import io.memberlist.internal.channel.Frame.Activity;
import io.memberlist.internal.channel.Frame.Data;
import io.memberlist.internal.channel.Frame.Forward;
import io.memberlist.internal.channel.Frame.Receipt;
import io.memberlist.internal.channel.Frame.Status;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Moves the bytes of links to their peers. A few bytes go in packets, which are repeated until they
 * are confirmed. Many go in a batch over a stream, while the next batch gathers. If one of the two
 * does not get through, the other joins in, and both then try a relay.
 */
final class Transmitter {

  /** More unsent bytes than this are worth a stream. */
  private static final int BULK_BYTES = 8 * 1024;

  /** Each stream leaves a closed connection behind in the system, so partial batches are paced. */
  private static final long STREAM_INTERVAL_NANOS = MILLISECONDS.toNanos(10);

  private static final long STREAM_RETRY_NANOS = MILLISECONDS.toNanos(250);
  private static final long STREAM_HEAD_START_NANOS = MILLISECONDS.toNanos(200);

  /** Leaves half of the node's outgoing streams to probes, push/pulls and relaying. */
  private static final int MAX_STREAMS = 32;

  /** Peers that may be gone get few streams, so that they cannot starve the others. */
  private static final int MAX_DOUBTFUL_STREAMS = 12;

  private static final int MAX_STREAM_BYTES = 8 * 1024 * 1024;

  /** Bounds the unconfirmed packets, so that they and their acks leave the sockets to probes. */
  private static final int MAX_PACKETS = 1024;

  private static final int MAX_PACKETS_PER_LINK = 32;
  private static final int MIN_PACKETS_PER_LINK = 2;
  private static final int MIN_SEGMENT_BYTES = 64;

  /** What the transmitter needs from the sender, under whose lock it runs. */
  interface Context {
    /** Runs an action once the lock has been released. */
    void afterUnlock(Runnable action);

    /** Runs an action under the lock, soon. Any thread may call this. */
    default void submit(Runnable action) {
      submit(action, () -> true);
    }

    /** Runs an action in the next round, and starts one if the action is urgent. */
    void submit(Runnable action, BooleanSupplier urgent);

    /** Has a link looked at again. */
    void changed(Link link);

    /** Has all links of a peer looked at again. */
    void changed(Peer peer);

    /** Says that a receipt has brought news of a peer's session or its support for channels. */
    void identified(Peer peer);

    /** Returns how many links have something to send. */
    int busyLinks();

    /** Returns what a link says about the bytes after its end. */
    Activity activity(Link link, long now);

    @Nullable Peer pickRelay(Peer target, long now);
  }

  /** One frame on its way. It holds no payload, so that it may outlive the chunks. */
  private record Attempt(
      Link link, Flight flight, @Nullable Peer relay, Activity activity, long end, long sentAt) {}

  private final ChannelHost host;
  private final Pings pings;
  private final long session;
  private final Context context;
  private int streams;
  private int doubtfulStreams;

  Transmitter(ChannelHost host, Pings pings, long session, Context context) {
    this.host = host;
    this.pings = pings;
    this.session = session;
    this.context = context;
  }

  /** Sends what is due on a link that has something to say, and returns when to call again. */
  long transmit(Link link, long now) {
    var flight = link.flight;
    flight.holdsBack = true;
    if (now < flight.busyUntil) {
      return flight.busyUntil;
    }
    flight.advanceTo(link.needed());
    long end = flight.isReceiverBusy() ? link.needed() : link.end;
    boolean bulk = end - flight.unsent > BULK_BYTES;
    long streamDue = Long.MAX_VALUE;
    if (!flight.streaming && (bulk || link.peer.route.isMute(now))) {
      streamDue = offerStream(link, end, bulk, now);
    }
    if (now < flight.packetsHeldUntil) {
      return Math.min(streamDue, flight.packetsHeldUntil);
    }
    return Math.min(streamDue, sendPackets(link, end, now));
  }

  /** Opens a stream if the link may have one now, and otherwise returns when to ask again. */
  private long offerStream(Link link, long end, boolean bulk, long now) {
    var flight = link.flight;
    var route = link.peer.route;
    int batch = Math.min(route.batchBytes, MAX_STREAM_BYTES / busyLinks(MAX_STREAMS));
    int length = (int) Math.min(batch, end - link.needed());
    if (now < flight.nextStreamAt && (flight.lastStreamFailed || length < batch)) {
      if (bulk && !flight.lastStreamFailed) {
        flight.packetsHeldUntil = flight.nextStreamAt;
      }
      return flight.nextStreamAt;
    }
    boolean doubtful = route.isDoubtful(now);
    if (streams >= MAX_STREAMS || (doubtful && doubtfulStreams >= MAX_DOUBTFUL_STREAMS)) {
      return now + (doubtful ? STREAM_RETRY_NANOS : STREAM_INTERVAL_NANOS);
    }
    if (bulk && !flight.lastStreamFailed) {
      flight.packetsHeldUntil = now + STREAM_HEAD_START_NANOS;
    }
    openStream(link, length, doubtful, now);
    return Long.MAX_VALUE;
  }

  private int busyLinks(int max) {
    return Math.min(Math.max(1, context.busyLinks()), max);
  }

  private void openStream(Link link, int length, boolean doubtful, long now) {
    var route = link.peer.route;
    var relay = route.streamRelay;
    var data = data(link, link.needed(), length, now);
    var attempt = new Attempt(link, link.flight, relay, data.activity(), data.end(), now);
    var to = (relay == null ? link.peer : relay).knownNode();
    var frame = relay == null ? data : new Forward(link.peer.name, data);
    long timeout = route.connectTimeout();
    link.flight.streaming = true;
    link.flight.nextStreamAt = now + STREAM_INTERVAL_NANOS;
    streams++;
    doubtfulStreams += doubtful ? 1 : 0;
    Runnable stream =
        () ->
            pings
                .sendStream(to, frame, timeout)
                .whenComplete(
                    (receipt, e) -> context.submit(() -> streamEnded(attempt, doubtful, receipt)));
    context.afterUnlock(
        () -> {
          if (!host.execute(stream)) {
            context.submit(() -> streamEnded(attempt, doubtful, null));
          }
        });
  }

  private void streamEnded(Attempt attempt, boolean doubtful, @Nullable Receipt receipt) {
    long now = host.uptime();
    var peer = attempt.link.peer;
    var flight = attempt.flight;
    streams--;
    doubtfulStreams -= doubtful ? 1 : 0;
    flight.streaming = false;
    flight.packetsHeldUntil = 0;
    flight.lastStreamFailed = receipt == null || isPlainAckOfRelay(attempt, receipt, now);
    if (receipt != null && !flight.lastStreamFailed) {
      peer.route.streamSucceeded();
      flight.segments.removeIf(segment -> segment.length == 0);
      take(attempt, receipt, now);
    } else {
      flight.nextStreamAt = now + STREAM_RETRY_NANOS;
      if (peer.route.streamFailed(now)) {
        peer.route.streamRelay = context.pickRelay(peer, now);
      }
    }
    context.changed(attempt.link);
  }

  /** Repeats overdue packets and sends new ones. A silent peer gets only the oldest. */
  private long sendPackets(Link link, long end, long now) {
    var flight = link.flight;
    var segments = flight.segments;
    boolean silent = link.peer.route.isSilent(now);
    long timeout = link.peer.route.retransmitAfter(now);
    long due = now + timeout;
    for (var segment : silent && !segments.isEmpty() ? segments.subList(0, 1) : segments) {
      if (segment.sentAt + timeout <= now) {
        sendPacket(link, segment, now);
      }
      due = Math.min(due, segment.sentAt + timeout);
    }
    int window = silent ? 1 : packetsPerLink();
    while (flight.unsent < end
        && segments.size() < window
        && flight.unsent - link.needed() < Reassembly.WINDOW_BYTES) {
      int room = segmentBytes(link);
      if (end - flight.unsent < room && segments.size() >= MIN_PACKETS_PER_LINK) {
        break; // the next receipt makes way, and more messages share the packet
      }
      startSegment(link, (int) Math.min(room, end - flight.unsent), now);
    }
    if (segments.isEmpty()) {
      startSegment(link, 0, now);
    }
    flight.holdsBack = flight.unsent < link.end;
    return due;
  }

  private int packetsPerLink() {
    int share = MAX_PACKETS / busyLinks(MAX_PACKETS / MIN_PACKETS_PER_LINK);
    return Math.min(share, MAX_PACKETS_PER_LINK);
  }

  /** Leaves room for a relay whose name is no longer than the peer's, or than 32 bytes. */
  private int segmentBytes(Link link) {
    int names = (host.localName() + link.channel + link.peer.name).getBytes(UTF_8).length;
    int room = host.packetRoom(link.peer.name) - Data.HEADER_BYTES - Forward.HEADER_BYTES - 32;
    return Math.max(MIN_SEGMENT_BYTES, room - names);
  }

  private void startSegment(Link link, int length, long now) {
    var segment = new Segment(link.flight.unsent, length);
    link.flight.unsent += length;
    link.flight.segments.add(segment);
    sendPacket(link, segment, now);
  }

  private void sendPacket(Link link, Segment segment, long now) {
    var route = link.peer.route;
    long offset = Math.max(segment.offset, link.needed());
    int length = (int) Math.max(0, segment.offset + segment.length - offset);
    var data = data(link, offset, length, now);
    segment.sentAt = now;
    if (route.sendsDirectly(now)) {
      sendPacket(link, segment, data, null, now);
    }
    var relay = route.isSilent(now) ? context.pickRelay(link.peer, now) : route.packetRelay;
    if (relay != null) {
      sendPacket(link, segment, data, relay, now);
    }
  }

  private void sendPacket(Link link, Segment segment, Data data, @Nullable Peer relay, long now) {
    var attempt = new Attempt(link, link.flight, relay, data.activity(), data.end(), now);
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
              () -> !routine || attempt.flight.holdsBack);
        };
    context.afterUnlock(() -> pings.sendPacket(to, frame, onReceipt));
  }

  /**
   * Returns whether a receipt says no more than that a packet has arrived. It need not wake a
   * worker then: the round that would repeat the packet takes the receipt first.
   */
  private static boolean confirms(Receipt receipt, long session, long link, Segment segment) {
    return receipt.status() == Status.ACCEPTED
        && receipt.session() == session
        && receipt.link() == link
        && receipt.next() == segment.offset + segment.length;
  }

  private Data data(Link link, long offset, int length, long now) {
    return new Data(
        context.activity(link, now),
        session,
        link.peerSession,
        link.id,
        link.confirmed,
        link.first,
        link.end,
        offset,
        host.localName(),
        link.channel,
        link.slice(offset, length));
  }

  private void packetAnswered(Attempt attempt, Segment segment, Receipt receipt, long now) {
    if (!isPlainAckOfRelay(attempt, receipt, now)) {
      attempt.link.peer.route.packetAnswered(attempt.relay, attempt.sentAt, now);
      attempt.flight.segments.remove(segment);
      take(attempt, receipt, now);
      context.changed(attempt.link);
    }
  }

  /** A relay that has been replaced by a program without channels answers for itself. */
  private boolean isPlainAckOfRelay(Attempt attempt, Receipt receipt, long now) {
    @SuppressWarnings("ReferenceEquality") // the same status in a frame is about the target
    boolean plainAck = receipt == Receipt.NO_CHANNELS;
    if (plainAck && attempt.relay != null && attempt.relay.identify(receipt, attempt.sentAt, now)) {
      context.identified(attempt.relay);
    }
    return plainAck && attempt.relay != null;
  }

  private void take(Attempt attempt, Receipt receipt, long now) {
    var link = attempt.link;
    if (link.peer.identify(receipt, attempt.sentAt, now)) {
      context.identified(link.peer);
    }
    if (link.id == 0 || receipt.link() != link.id || receipt.session() != link.peerSession) {
      return;
    }
    if (receipt.next() > link.confirmed) {
      link.flight.bytesConfirmed();
    }
    if (receipt.status() == Status.NOT_OPEN) {
      link.refused = Math.max(link.refused, Math.min(receipt.next(), link.end));
    } else if (link.refused <= link.confirmed) {
      link.confirm(receipt.next());
    }
    boolean busy = receipt.status() == Status.BUSY;
    link.flight.answered(busy, attempt.sentAt, now);
    if (!busy && attempt.end == link.end && receipt.next() == link.end) {
      link.announced =
          attempt.activity.compareTo(link.announced) > 0 ? attempt.activity : link.announced;
    }
  }
}
