package io.memberlist.internal.channel;

import io.memberlist.Node;
import io.memberlist.internal.channel.Peer.Support;
import io.memberlist.internal.guard.Guard;
import io.memberlist.metrics.Metric;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends a node's channel messages, on one message sequence (link) per receiver and channel.
 *
 * <p>One lock guards the links. An application's thread takes it only to copy its message.
 * Everything else happens in the passes (rounds) of a loop on a worker, which decides what to send
 * under the lock and sends after releasing it. The protocol thread and the threads that receive
 * packets never take the lock: they queue their events for the next round.
 */
final class Sender {

  /**
   * The minimum time between two notices to the send loop that data has arrived from the same peer
   * ({@link #heardFrom(Frame.Data)}), so that a flood of packets does not flood the loop.
   */
  private static final long NEWS_INTERVAL_NANOS = 100_000_000;

  private final ChannelHost host;
  private final Backlog backlog;
  private final Destinations destinations;
  private final Dispatcher dispatcher;
  private final SendLoop sendLoop;
  private final Drops drops;
  private final Map<String, ChannelBuffer> channelBuffers = new LinkedHashMap<>();
  private final Waiters waiters = new Waiters();
  private List<Runnable> afterUnlock = new ArrayList<>();
  private @Nullable String localName;
  private volatile boolean closing;
  private boolean closed;
  private long dueAt = Long.MAX_VALUE;

  private final Map<String, Node> changedMembers = new LinkedHashMap<>();

  Sender(ChannelSession session) {
    host = session.host;
    backlog = new Backlog(host.backlogBytes(), this::dropped);
    destinations = new Destinations(host, backlog);
    dispatcher = new Dispatcher(session, destinations, this::afterUnlock, this::submit);
    sendLoop = new SendLoop(host, this::runRound);
    drops = new Drops(host, destinations.local);
  }

  Pulse pulse() {
    return sendLoop.pulse;
  }

  /** Accepts a message for sending, or returns false if this sender is closing or closed. */
  boolean send(String channel, Recipients to, byte[] message) {
    synchronized (this) {
      if (closing || closed) {
        return false;
      }
      var channelBuffer = bufferOf(channel);
      if (!channelBuffer.fits(to, message)) {
        seal(channelBuffer, host.uptime());
      }
      channelBuffer.gather(to, message);
      if (channelBuffer.awaitsRound()) {
        return true;
      }
    }
    sendLoop.wake();
    return true;
  }

  private ChannelBuffer bufferOf(String channel) {
    var channelBuffer = channelBuffers.get(channel);
    if (channelBuffer == null) {
      channelBuffer =
          new ChannelBuffer(
              channel, destinations, backlog, host.backlogBytes(), dispatcher::changed);
      channelBuffers.put(channel, channelBuffer);
    }
    return channelBuffer;
  }

  /** Begins a link on each channel to each of the nodes that is another member. */
  void greet(List<String> channels, List<Node> nodes) {
    sendLoop.submit(() -> {
      long now = host.uptime();
      destinations.copyAll(now);
      updatePeers(now);
      for (var node : nodes) {
        var peer = destinations.find(node.name());
        if (peer != null && peer.listed && !closing) {
          for (var channel : channels) {
            var link = bufferOf(channel).linkTo(peer);
            link.greets = true;
            dispatcher.changed(link);
          }
        }
      }
    });
  }

  /**
   * Moves the buffer's messages to the send queues of their receivers. Membership changes are
   * applied first, so that a message reaches every member that the application could see when it
   * sent the message.
   */
  private void seal(ChannelBuffer channelBuffer, long now) {
    destinations.copyAll(now);
    updatePeers(now);
    host.count(Metric.CHANNEL_SENT, channelBuffer.seal(now));
  }

  void memberChanged(Node node) {
    synchronized (changedMembers) {
      var earlier = changedMembers.put(node.name(), node);
      if (earlier != null && earlier.state() != node.state()) {
        // The send loop will never see the overwritten state, so it may miss that the member was
        // gone and has returned as a new process. Check again whether the member supports channels.
        sendLoop.inputs.add(() -> doubtSupport(node.name()));
      }
    }
    sendLoop.wake();
  }

  /**
   * Pings a member to learn its session id, which changes at every start and so reveals a restart.
   */
  void askForSession(String name) {
    sendLoop.submit(() -> {
      var peer = destinations.findOrCopy(name, host.uptime());
      if (peer != null) {
        peer.doubtedAt = host.uptime();
        dispatcher.ask(peer, peer.doubtedAt);
      }
    });
  }

  @Nullable Peer peer(String name) {
    return destinations.find(name);
  }

  private void doubtSupport(String name) {
    var peer = destinations.find(name);
    if (peer != null) {
      peer.support = Support.UNKNOWN;
      dispatcher.changed(peer);
    }
  }

  /** Notes that a node has sent channel data, so it is running and supports channels. */
  void heardFrom(Frame.Data data) {
    var peer = destinations.find(data.sender());
    if (peer != null && (!peer.listed || peer.support == Support.NONE)) {
      long now = host.uptime();
      peer.noteFrame(data, now);
      if (peer.heardAt < now - NEWS_INTERVAL_NANOS) {
        peer.heardAt = now;
        sendLoop.submit(() -> heardFrom(peer, now));
      }
    }
  }

  /**
   * Saves the address of a node that has sent a request but has never been in the member table, so
   * that replies addressed to its name can reach it.
   */
  void askedByStranger(Node asker) {
    sendLoop.submit(() -> {
      long now = host.uptime();
      var peer = destinations.named(asker.name(), now);
      if (peer.node == null) {
        peer.stranger = asker;
        peer.heardAt = now;
        dispatcher.changed(peer);
      }
    });
  }

  private void heardFrom(Peer peer, long at) {
    peer.usedAt = Math.max(peer.usedAt, at);
    if (peer.support == Support.NONE) {
      peer.support = Support.UNKNOWN;
    }
    dispatcher.changed(peer);
  }

  private void updatePeers(long now) {
    var name = host.localName();
    // When this node is renamed, its new name appears in the member table before localName()
    // returns it. updatePeer() may have taken that entry for a remote node's, so process it again.
    if (!name.equals(localName)) {
      host.node(name).ifPresent(node -> updatePeer(node, now));
    }
    localName = name;
    List<Node> nodes;
    synchronized (changedMembers) {
      if (changedMembers.isEmpty()) {
        return;
      }
      nodes = List.copyOf(changedMembers.values());
      changedMembers.clear();
    }
    nodes.forEach(node -> updatePeer(node, now));
  }

  private void updatePeer(Node node, long now) {
    var peer = destinations.named(node.name(), now);
    boolean newcomer = peer.node == null && peer != destinations.local;
    destinations.update(peer, node, now);
    if (newcomer) {
      channelBuffers.values().forEach(channelBuffer -> channelBuffer.welcome(peer));
    }
    dispatcher.changed(peer);
  }

  private void dropped(Link link, Chunk chunk, Metric reason) {
    dispatcher.changed(link);
    drops.add(link, chunk, reason);
  }

  /**
   * Returns how many bytes of the channel's messages the slowest member has yet to acknowledge.
   * This also wakes the send loop to process queued acknowledgements, or a polling caller would see
   * no progress until the loop's timer fires.
   */
  long backlog(String channel) {
    if (!sendLoop.inputs.isEmpty()) {
      sendLoop.wake();
    }
    synchronized (this) {
      var channelBuffer = channelBuffers.get(channel);
      return channelBuffer == null ? 0 : channelBuffer.slowestBacklog();
    }
  }

  /**
   * Returns a future that completes when the receivers have acknowledged the messages sent so far
   * on the channel, or on all channels if it is null.
   */
  CompletableFuture<@Nullable Void> whenConfirmed(@Nullable String channel) {
    var done = new CompletableFuture<@Nullable Void>();
    sendLoop.submit(() -> {
      long now = host.uptime();
      channelBuffers.values().forEach(channelBuffer -> seal(channelBuffer, now));
      waiters.forChunks(channel, backlog.lastNumber(), done);
    });
    return done;
  }

  long overloadLateness() {
    long now = host.uptime();
    return destinations.health.isOverloaded(now) ? destinations.health.lateness(now) : 0;
  }

  boolean isClosing() {
    return closing;
  }

  /**
   * Closes all outgoing message sequences (links), and returns a future that completes when the
   * receivers have acknowledged the close. No more messages are accepted, because a receiver
   * expects nothing on a closed link and so would not notice their loss.
   */
  CompletableFuture<@Nullable Void> closeLinks() {
    closing = true;
    var done = new CompletableFuture<@Nullable Void>();
    sendLoop.submit(() -> {
      dispatcher.closeLinks();
      waiters.forAllLinks(done);
    });
    return done;
  }

  /** Stops for good, and reports as dropped the messages that members have not acknowledged. */
  void close() {
    var lacking = new ArrayList<Link>();
    List<CompletableFuture<@Nullable Void>> unfinished;
    synchronized (this) {
      closed = true;
      long now = host.uptime();
      for (var channelBuffer : channelBuffers.values()) {
        seal(channelBuffer, now);
        for (var link : channelBuffer.links()) {
          if (link.peer.isAwaited(now) && link.oldest() != null) {
            host.count(Metric.CHANNEL_DROPPED_STOPPED, link.unconfirmedMessages());
            lacking.add(link);
          }
        }
      }
      unfinished = waiters.unfinished();
    }
    lacking.forEach(link -> drops.log(link, Metric.CHANNEL_DROPPED_STOPPED));
    unfinished.forEach(done -> done.cancel(false));
  }

  /** Queues an action to run when the send loop next releases the lock. The caller holds it. */
  void afterUnlock(Runnable action) {
    afterUnlock.add(action);
  }

  private void submit(Runnable input, BooleanSupplier urgent) {
    sendLoop.submit(input, () -> waiters.any() || urgent.getAsBoolean());
  }

  private long runRound() {
    List<Runnable> actions;
    long due;
    synchronized (this) {
      if (closed) {
        sendLoop.inputs.clear();
        return Long.MAX_VALUE;
      }
      due = decide();
      actions = afterUnlock;
      afterUnlock = new ArrayList<>();
    }
    actions.forEach(action -> Guard.run(action, sendLoop::failed));
    return due;
  }

  /**
   * Runs the queued actions and decides what to send to each receiver. Returns when to call again.
   */
  private long decide() {
    updatePeers(host.uptime());
    for (var input = sendLoop.inputs.poll(); input != null; input = sendLoop.inputs.poll()) {
      input.run();
    }
    long now = host.uptime();
    channelBuffers.values().forEach(channelBuffer -> seal(channelBuffer, now));
    backlog.trim(now);
    long peersDue = destinations.expire(now);
    if (dueAt <= now) {
      destinations.health.timerFired(now - dueAt, now);
    }
    dispatcher.update(host.hasLeft(), now);
    long linksDue = dispatcher.dispatch(now);
    drops.logLater(afterUnlock);
    waiters.release(channelBuffers.values(), now, this::afterUnlock);
    host.gauge(Metric.CHANNEL_BACKLOG, backlog.unconfirmedBytes());
    dueAt = Math.max(now, Math.min(Math.min(linksDue, peersDue), backlog.nextExpiry()));
    long next = dueAt;
    for (var channelBuffer : channelBuffers.values()) {
      next = Math.min(next, channelBuffer.planRound(now));
    }
    return next;
  }
}
