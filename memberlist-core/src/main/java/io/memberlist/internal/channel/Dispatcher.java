package io.memberlist.internal.channel;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.memberlist.channel.Gap;
import io.memberlist.channel.Refusal;
import io.memberlist.internal.channel.Frame.Activity;
import io.memberlist.internal.channel.Peer.Support;
import io.memberlist.internal.log.LogEvent.Level;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Decides the next step for each link (the send queue for one peer and channel): wait, ping the
 * peer to identify its current process, transmit, or pass the messages to this node's own handler.
 * It is called under the {@link Sender}'s lock.
 */
final class Dispatcher implements Transmitter.Context {

  private static final long NOT_DUE = Long.MAX_VALUE;

  /**
   * After this long without a new message for a peer on a channel, the peer is sent an idle notice.
   */
  private static final long REST_AFTER_NANOS = MILLISECONDS.toNanos(2000);

  /**
   * The interval of the keep-alive frames by which a node that has left the cluster shows its
   * receivers that it still runs. Links for coordination have none: nobody needs to know when they
   * end, and their frames would cost more CPU than all the rest of a leave.
   */
  private static final long KEEP_ALIVE_NANOS = MILLISECONDS.toNanos(500);

  /**
   * How long to trust an ack which showed that a peer does not support channels. After that, new
   * messages for the peer cause another check, since it may have been upgraded.
   */
  private static final long PLAIN_ACK_VALID_NANOS = MILLISECONDS.toNanos(5000);

  /** The interval of the hellos that look for the successor of a peer that has closed. */
  private static final long SUCCESSOR_NANOS = MILLISECONDS.toNanos(250);

  private static final long QUEUE_RETRY_NANOS = MILLISECONDS.toNanos(2);

  private final ChannelSession session;
  private final ChannelHost host;
  private final Map<String, HandlerQueue> handlerQueues;
  private final Destinations destinations;
  private final Transmitter transmitter;
  private final Introducer introducer;
  private final Consumer<Runnable> afterUnlock;
  private final BiConsumer<Runnable, BooleanSupplier> submit;
  private final Set<Link> changed = new LinkedHashSet<>();
  private final Set<Link> waiting = new LinkedHashSet<>();
  private long nextDue = NOT_DUE;
  private int unsettledLinks;
  private boolean left;
  private boolean closing;

  Dispatcher(
      ChannelSession session,
      Destinations destinations,
      Consumer<Runnable> afterUnlock,
      BiConsumer<Runnable, BooleanSupplier> submit) {
    this.session = session;
    host = session.host;
    handlerQueues = session.handlerQueues;
    this.destinations = destinations;
    this.afterUnlock = afterUnlock;
    this.submit = submit;
    transmitter = new Transmitter(host, session.pings(), session.id(), this);
    introducer = new Introducer(session, this);
  }

  /**
   * Records whether the local node has left the cluster or is draining its messages before it
   * stops. If that has changed, the send queues for all other nodes are processed again.
   */
  void update(boolean hasLeft, long now) {
    boolean stopping = hasLeft || session.isDraining();
    if (left != hasLeft || transmitter.isStopping() != stopping) {
      left = hasLeft;
      transmitter.setStopping(stopping, now);
      destinations.others().forEach(this::changed);
    }
  }

  /** Starts telling the receivers on all channels that this node has stopped sending. */
  void closeLinks() {
    closing = true;
    for (var peer : destinations.others()) {
      for (var link : peer.links.values()) {
        if (link.confirmed == link.end) {
          // The notice must not wait for the answer to a keep-alive: this node may stop sooner.
          link.sendWindow.segments.clear();
        }
      }
      changed(peer);
    }
  }

  /**
   * Processes the per-peer send queues (links) that have changed or whose timer is due, and returns
   * when to call again.
   */
  long dispatch(long now) {
    if (nextDue <= now) {
      nextDue = NOT_DUE;
      for (var link : waiting) {
        if (link.dueAt <= now) {
          changed.add(link);
        } else {
          nextDue = Math.min(nextDue, link.dueAt);
        }
      }
    }
    changed.forEach(link -> setUnsettled(link, link.unsettled || link.oldest() != null));
    while (!changed.isEmpty()) {
      var link = changed.iterator().next();
      link.dueAt = serve(link, now);
      if (link.peer != destinations.local) {
        link.dueAt = Math.min(link.dueAt, introducer.serve(link, now));
      }
      changed.remove(link);
      nextDue = Math.min(nextDue, link.dueAt);
      if (link.dueAt == NOT_DUE) {
        waiting.remove(link);
      } else {
        waiting.add(link);
      }
    }
    return waiting.isEmpty() ? NOT_DUE : nextDue;
  }

  private void setUnsettled(Link link, boolean unsettled) {
    unsettledLinks += (unsettled ? 1 : 0) - (link.unsettled ? 1 : 0);
    link.unsettled = unsettled;
  }

  private long serve(Link link, long now) {
    var peer = link.peer;
    setUnsettled(link, false);
    if (peer == destinations.local) {
      return deliverLocally(link, now);
    }
    if (!peer.isReachable(now)) {
      return NOT_DUE;
    }
    if (link == peer.hello) {
      if (now < peer.helloAt) {
        link.sendWindow.segments.clear();
        return peer.helloAt;
      }
      if (peer.hasClosed()) {
        transmitter.sendOnce(link, now);
        peer.helloAt = now + SUCCESSOR_NANOS;
        return peer.helloAt;
      }
      return transmitter.transmit(link, now);
    }
    if (peer.hasClosed()) {
      return awaitSuccessor(link, now);
    }
    if (peer.support == Support.CHANNELS) {
      return serveCapablePeer(link, now);
    }
    if (peer.support == Support.NONE && now - peer.answeredAt < PLAIN_ACK_VALID_NANOS) {
      return refuseAll(link, now);
    }
    boolean mayOweFrame = link.lostAt != Link.NEVER || (link.greets && !closing);
    if (link.oldest() != null
        || (peer.support == Support.UNKNOWN && mayOweFrame)
        || owesActivity(link, now)) {
      setUnsettled(link, true);
      ask(peer, now);
      return NOT_DUE;
    }
    return restAt(link);
  }

  /**
   * Keeps a link silent, because its peer accepts nothing more. If it has messages, one hello for
   * all links looks for a new process under that name. Returns when to call again.
   */
  private long awaitSuccessor(Link link, long now) {
    if (link.oldest() == null) {
      return NOT_DUE;
    }
    if (link.peer.helloAt == NOT_DUE) {
      ask(link.peer, now);
    }
    return now + SUCCESSOR_NANOS;
  }

  /**
   * Returns when to tell the receiver that this message sequence (link) is idle, or {@code
   * NOT_DUE}. Without that notice, the receiver would treat the silence as a failure and report
   * message loss.
   */
  private static long restAt(Link link) {
    boolean willRest = link.peerSession != 0 && link.isInUse() && link.announced == Activity.ACTIVE;
    return willRest ? link.lastMessageAt + REST_AFTER_NANOS : NOT_DUE;
  }

  /**
   * Schedules a hello, unless an earlier one is scheduled. A hello is a ping that asks for the
   * peer's uptime and the id of its current process.
   */
  void ask(Peer peer, long at) {
    if (at < peer.helloAt) {
      peer.helloAt = at;
      changed.add(peer.hello);
    }
  }

  private long serveCapablePeer(Link link, long now) {
    if (link.peerSession != link.peer.session) {
      link.bind(host.random().nextLong() | 1);
    }
    if (link.refused > link.confirmed) {
      if (!handBack(link, link.refused, Refusal.NOT_OPEN)) {
        return retryQueue(link, now);
      }
      link.confirm(link.refused);
    }
    boolean unsettled = link.confirmed < link.end || owesActivity(link, now);
    boolean keepAlive =
        left
            && link.isInUse()
            && link.announced != Activity.CLOSED
            && !Channels.isForCoordination(link.channel);
    long keepAliveAt = keepAlive ? link.sendWindow.answeredAt + KEEP_ALIVE_NANOS : NOT_DUE;
    setUnsettled(link, unsettled);
    if (unsettled || keepAliveAt <= now) {
      return transmitter.transmit(link, now);
    }
    link.sendWindow.segments.clear();
    return Math.min(keepAliveAt, restAt(link));
  }

  private boolean owesActivity(Link link, long now) {
    return link.peerSession != 0
        && link.isInUse()
        && activity(link, now).compareTo(link.announced) > 0;
  }

  @Override
  public Activity activity(Link link, long now) {
    if (closing) {
      return Activity.CLOSED;
    }
    return now - link.lastMessageAt >= REST_AFTER_NANOS ? Activity.RESTING : Activity.ACTIVE;
  }

  /**
   * Empties the send queue (link) for a peer that does not support channels, and returns when to
   * call again. Messages sent before the peer entered the member list are dropped; the rest go to
   * this node's {@code ChannelHandler.refused} callback.
   */
  private long refuseAll(Link link, long now) {
    var peer = link.peer;
    link.peerSession = 0;
    for (var old = link.oldest(); old != null && old.sentAt < peer.listedAt; old = link.oldest()) {
      link.dropOldest();
    }
    // If messages were queued after the last check for channel support, schedule another check. The
    // peer may have been upgraded meanwhile, and must then be told that it has missed them.
    if (link.lastMessageAt > peer.askedAt) {
      ask(peer, peer.answeredAt + PLAIN_ACK_VALID_NANOS);
    }
    return handBack(link, link.end, Refusal.NO_CHANNELS) ? NOT_DUE : retryQueue(link, now);
  }

  /**
   * Removes the messages before the offset, which the peer cannot accept, and queues them for the
   * local {@code ChannelHandler.refused} callback. Returns false if that queue fills up first.
   */
  private boolean handBack(Link link, long offset, Refusal reason) {
    var handlerQueue = handlerQueues.get(link.channel);
    for (var chunk = link.oldest(); chunk != null && link.first < offset; chunk = link.oldest()) {
      if (handlerQueue != null) {
        if (!handlerQueue.hasRoom(link.end - link.first)) {
          return false;
        }
        handlerQueue.addRefusal(link.peer.knownNode(), reason, chunk.asMessages());
        afterUnlock(handlerQueue::wake);
      }
      link.dropOldest();
    }
    link.confirm(offset);
    return true;
  }

  private long deliverLocally(Link link, long now) {
    var handlerQueue = handlerQueues.get(link.channel);
    if (handlerQueue == null) {
      link.confirm(link.end);
      return NOT_DUE;
    }
    afterUnlock(handlerQueue::wake);
    while (link.confirmed < link.end) {
      if (!handlerQueue.hasRoom(link.end - link.first)) {
        return retryQueue(link, now);
      }
      var chunk = link.oldest();
      if (link.hasUnreportedGap()) {
        var gap = new Gap(host.localName(), Gap.Cause.DROPPED);
        handlerQueue.addGap(
            gap, Level.WARN, "the backlog was full or too old while the handler was slow");
        link.confirm(link.first);
      } else if (chunk != null) {
        handlerQueue.addMessages(host.localName(), chunk.asMessages());
        link.confirm(link.first + chunk.bytes.length);
      }
    }
    return NOT_DUE;
  }

  /**
   * Returns when to try again to pass the messages in a send queue (link) to this node's own
   * handler, whose queue is full. The delay grows with the age of the messages, since the handler
   * may be stuck.
   */
  private long retryQueue(Link link, long now) {
    setUnsettled(link, true);
    var oldest = link.oldest();
    long waited = now - (oldest == null ? link.lastMessageAt : oldest.sentAt);
    return now + Math.min(Math.max(QUEUE_RETRY_NANOS, waited / 64), KEEP_ALIVE_NANOS / 5);
  }

  @Override
  public @Nullable Peer pickRelay(Peer target, long now) {
    return destinations.pickRelay(target, now, candidate -> ask(candidate, now));
  }

  @Override
  public void changed(Link link) {
    changed.add(link);
  }

  @Override
  public void changed(Peer peer) {
    changed.addAll(peer.links.values());
    changed.add(peer.hello);
  }

  @Override
  public void identified(Peer peer) {
    changed(peer);
    long current = peer.session;
    long askedAt = peer.askedAt;
    afterUnlock(() -> session.sessionAnswered(peer.name, current, askedAt));
  }

  @Override
  public LocalHealth health() {
    return destinations.health;
  }

  @Override
  public int busyLinks(int max) {
    return Math.min(Math.max(1, unsettledLinks), max);
  }

  @Override
  public void afterUnlock(Runnable action) {
    afterUnlock.accept(action);
  }

  @Override
  public void submit(Runnable action, BooleanSupplier urgent) {
    submit.accept(action, urgent);
  }
}
