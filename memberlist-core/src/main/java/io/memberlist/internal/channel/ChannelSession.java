package io.memberlist.internal.channel;

import io.memberlist.Node;
import io.memberlist.NodeState;
import io.memberlist.Problem;
import io.memberlist.internal.channel.Frame.Data;
import io.memberlist.internal.channel.Frame.Forward;
import io.memberlist.internal.channel.Frame.Receipt;
import io.memberlist.internal.guard.Guard;
import io.memberlist.internal.log.LogEvent.Level;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state of a node's channels during one session, from start to shutdown. The sender and the
 * receiver are created on first use, so a node without messages does not pay for them.
 */
public final class ChannelSession {

  /** Identifies the sender of channel data by the source fields of the ping that carried it. */
  @FunctionalInterface
  public interface Origin {
    /**
     * Returns a {@code Node} for replying to a sender that is not in the member table. Returns null
     * unless the ping gives {@code name} as its source and the sender would be allowed to join.
     */
    @Nullable Node asStranger(String name);
  }

  final ChannelHost host;
  final MemberPolling memberPolling;
  final Map<String, HandlerQueue> handlerQueues = new ConcurrentHashMap<>();
  private final Map<String, OpenChannel> channels = new ConcurrentSkipListMap<>();
  private final RestartCheck restarts = new RestartCheck(this);
  private final ErrorGaps errors = new ErrorGaps(this);
  private @Nullable SessionIds ids;
  private long id;
  private volatile @Nullable Pings pings;
  private volatile @Nullable Sender sender;
  private volatile @Nullable Receiver receiver;
  private volatile @Nullable LossReporter lossReporter;
  private @Nullable Forwarder forwarder;
  private volatile boolean started;
  private volatile boolean draining;
  private volatile boolean closed;
  private volatile long outOfTouchAt = Link.NEVER;
  private volatile long leftOfLeaveNanos;

  public ChannelSession(ChannelHost host) {
    this.host = host;
    memberPolling = new MemberPolling(this);
  }

  /**
   * Sets the generator of the id for this session (the node's life from start to shutdown). A node
   * keeps one generator across its restarts.
   */
  synchronized void numberWith(SessionIds ofTheNode) {
    ids = ofTheNode;
  }

  /**
   * Returns the random id that the node gets at each start, by which peers notice a restart; never
   * 0.
   */
  synchronized long id() {
    if (id == 0) {
      id = Objects.requireNonNull(ids).next(host.random());
    }
    return id;
  }

  synchronized Pings pings() {
    if (pings == null) {
      pings = new Pings(host);
    }
    return pings;
  }

  Sender sender() {
    var current = sender;
    return current != null ? current : createSender();
  }

  private synchronized Sender createSender() {
    if (sender == null) {
      sender = new Sender(this);
    }
    return sender;
  }

  /** Returns the sender, or null if it has not been created yet. */
  @Nullable Sender senderIfUsed() {
    return sender;
  }

  private synchronized Receiver receiver() {
    if (receiver == null) {
      for (var name : List.of(LossReporter.REPORTS, LossReporter.INTRODUCTIONS)) {
        var handlerQueue = new HandlerQueue(name, lossReporter()::reported, host);
        handlerQueue.start();
        handlerQueues.put(name, handlerQueue);
      }
      receiver =
          new Receiver(
              host, id(), handlerQueues, lossReporter(), name -> sender().askForSession(name));
    }
    return receiver;
  }

  /**
   * Returns whether this node already tracks the incoming message sequence (link) that another
   * member's report describes. The sender, the channel and the id that the sender got at its start
   * must all match.
   */
  boolean knows(LinkReport link) {
    var current = receiver;
    return current != null && current.knows(link);
  }

  /**
   * Returns the handler queues of the channels that the application or this library's features have
   * opened, in the order of their names. The two internal channels on which members report missed
   * messages ({@link LossReporter}) are not included.
   */
  List<HandlerQueue> openHandlerQueues() {
    return channels.keySet().stream().map(handlerQueues::get).filter(Objects::nonNull).toList();
  }

  /** Returns what the handlers of the open channels are doing. */
  public List<HandlerState> handlerStates() {
    return openHandlerQueues().stream().map(HandlerQueue::state).toList();
  }

  /**
   * Counts a self-check against the work that is due, starts again what an error has ended, and
   * returns whether any work is due.
   */
  public boolean checkPulses() {
    boolean anyDue = errors.reportIfQuiet();
    for (var pulse : pulses()) {
      anyDue |= pulse.check();
    }
    for (var handlerQueue : handlerQueues.values()) {
      anyDue |= handlerQueue.replaceLostWorker();
    }
    return anyDue;
  }

  /** Notes that the node has caught an error, which may have lost any message or timer. */
  public void caught(Error error) {
    errors.caught(error);
  }

  /** Returns a problem for the send loop and for each recurring timer that has stopped running. */
  public List<Problem> stalls() {
    return pulses().stream().flatMap(pulse -> pulse.problem().stream()).toList();
  }

  private List<Pulse> pulses() {
    return Stream.concat(
            Stream.ofNullable(sender).map(Sender::pulse),
            openHandlerQueues().stream().map(queue -> queue.pulse))
        .toList();
  }

  /**
   * Returns whether this node tracks an open or recently ended message sequence (link) from the
   * sender. If so, {@link Receiver} takes care of telling the channel's handler of the sender's
   * failure or shutdown.
   *
   * @param successor the id of the sender's new process if it has restarted, or else 0
   */
  boolean hasLinkFrom(String sender, String channel, long successor) {
    var current = receiver;
    return current != null && current.hasLinkFrom(sender, channel, successor);
  }

  private LossReporter lossReporter() {
    var current = lossReporter;
    return current != null ? current : createLossReporter();
  }

  private synchronized LossReporter createLossReporter() {
    if (lossReporter == null) {
      lossReporter = new LossReporter(this);
    }
    return lossReporter;
  }

  private synchronized Forwarder forwarder() {
    if (forwarder == null) {
      forwarder = new Forwarder(host, pings());
    }
    return forwarder;
  }

  boolean hasStarted() {
    return started;
  }

  boolean isRunning() {
    return started && !closed;
  }

  boolean isDraining() {
    return draining;
  }

  /** Registers an open channel, so that incoming messages are delivered to its handler queue. */
  void add(OpenChannel channel, HandlerQueue handlerQueue) {
    handlerQueues.put(handlerQueue.name, handlerQueue);
    channels.put(handlerQueue.name, channel);
    var current = receiver;
    if (current != null) {
      current.opened(handlerQueue);
    }
    if (started) {
      restarts.channelOpened();
      handlerQueue.start();
      if (host.hasLeft() && !Channels.belongsToAFeature(channel.name())) {
        greet(host.allNodes());
      }
    }
  }

  void remove(OpenChannel channel, HandlerQueue handlerQueue) {
    channels.remove(handlerQueue.name, channel);
    handlerQueues.remove(handlerQueue.name, handlerQueue);
    handlerQueue.close();
  }

  /**
   * Handles a change of the member table. The first change is the local node's own join, which
   * starts the handler queues.
   */
  public void memberChanged(Node node) {
    if (!started) {
      started = true;
      channels.values().forEach(OpenChannel::startHandlerQueue);
      return;
    }
    if (node.name().equals(host.localName())) {
      memberPolling.setLeft(node.state() == NodeState.LEFT);
    } else if (node.state() == NodeState.LEFT) {
      memberPolling.memberLeft(node);
    }
    var currentSender = sender;
    if (currentSender != null) {
      currentSender.memberChanged(node);
    }
    if (node.name().equals(host.localName())) {
      if (node.state() == NodeState.LEFT) {
        greet(host.allNodes());
      }
    } else if (node.state() == NodeState.ALIVE && host.hasLeft()) {
      greet(List.of(node));
    }
    var currentReceiver = receiver;
    if (currentReceiver != null
        && currentReceiver.memberChanged(node)
        && restarts.mayRestartUnseen(node)) {
      sender().askForSession(node.name());
    }
    if (node.state() == NodeState.DEAD || node.state() == NodeState.LEFT) {
      DepartureGaps.report(node, this);
    }
    restarts.memberChanged(node);
    if (lossReporter != null || node.state() != NodeState.ALIVE) {
      lossReporter().memberChanged(node);
    }
    channels.values().forEach(OpenChannel::membersChanged);
  }

  /**
   * Begins links to the members. Nobody probes a node that has left, so only a link can tell them
   * if it is killed before its last messages have arrived.
   */
  private void greet(List<Node> members) {
    var names =
        channels.values().stream().filter(OpenChannel::greets).map(OpenChannel::name).toList();
    if (!names.isEmpty()) {
      sender().greet(names, members);
    }
  }

  /** Notes that this node was paused or unreachable, and so may have missed messages. */
  public void outOfTouch() {
    outOfTouchAt = host.uptime();
    channels.values().forEach(OpenChannel::outOfTouch);
    restarts.outOfTouch();
  }

  /** Notes that this node hears another node again, after {@code silentNanos} of hearing none. */
  public void backInTouch(long silentNanos) {
    outOfTouch();
    long silentSince = host.uptime() - silentNanos;
    channels.values().forEach(channel -> channel.backInTouch(silentSince));
  }

  /**
   * Returns how late acknowledgements or timers are, if that shows that this node is short of CPU,
   * and otherwise 0. Never blocks.
   */
  public long overloadLateness() {
    var current = sender;
    return current == null ? 0 : current.overloadLateness();
  }

  long outOfTouchAt() {
    return outOfTouchAt;
  }

  /**
   * Handles a member's answer to a ping sent at {@code askedAt}. The answer holds the member's
   * {@code session} id, which changes at every start and so reveals a restart.
   */
  void sessionAnswered(String name, long session, long askedAt) {
    var current = receiver;
    if (current != null) {
      current.sessionAnswered(name, session, askedAt);
    }
    restarts.answered(name);
  }

  /** Handles the channel data in a UDP ping whose source address is not known. */
  void onPacket(byte[] bytes, Consumer<byte[]> reply) {
    onPacket(bytes, name -> null, reply);
  }

  /** Handles the channel data in a UDP ping. The reply may come later, or never. */
  public void onPacket(byte[] bytes, Origin origin, Consumer<byte[]> reply) {
    var frame = closed ? null : Pings.parse(bytes, host);
    if (frame instanceof Data data) {
      reply.accept(receive(data, origin).encode());
    } else if (frame instanceof Forward forward) {
      forwarder().forwardPacket(forward, receipt -> reply.accept(receipt.encode()));
    }
  }

  /** Handles the channel data in a TCP ping whose source address is not known. */
  CompletableFuture<byte[]> onStream(byte[] bytes) {
    return onStream(bytes, name -> null);
  }

  /** Handles the channel data in a TCP ping, and returns the reply, or no bytes if it has none. */
  public CompletableFuture<byte[]> onStream(byte[] bytes, Origin origin) {
    var frame = closed ? null : Pings.parse(bytes, host);
    if (frame instanceof Forward forward) {
      return forwarder()
          .forwardStream(forward)
          .thenApply(receipt -> receipt == null ? new byte[0] : receipt.encode());
    }
    return CompletableFuture.completedFuture(
        frame instanceof Data data ? receive(data, origin).encode() : new byte[0]);
  }

  /**
   * Handles a data frame and returns its acknowledgement. If the frame is a request from an unknown
   * node, that node's address is saved for the reply. A node that left the cluster before this one
   * joined is unknown here, but can still send requests.
   */
  private Receipt receive(Data data, Origin origin) {
    if (data.channel().equals(Channels.REQUESTS) && host.node(data.sender()).isEmpty()) {
      var asker = origin.asStranger(data.sender());
      if (asker != null) {
        sender().askedByStranger(asker);
      }
    }
    var current = sender;
    if (current != null) {
      current.heardFrom(data);
      if (current.isClosing() && host.hasLeft() && data.length() > 0) {
        // Senders rely on this to pass their later messages to a successor without duplicates.
        return new Receipt(Frame.Status.BUSY, id(), host.uptime(), data.link(), 0);
      }
    }
    return receiver().receive(data);
  }

  /**
   * Handles the ack of a ping that carried channel data. The frame is empty if the peer does not
   * support channels.
   */
  public void onAck(int seqNo, byte[] frame) {
    var current = pings;
    if (current != null) {
      current.acked(seqNo, frame);
    }
  }

  /**
   * Waits, as this node leaves the cluster, until members have confirmed the messages sent so far.
   * Any unused time is saved for {@link #drainForShutdown}, which waits for later messages.
   */
  public void drainForLeave(long timeoutNanos) {
    draining = true;
    try {
      leftOfLeaveNanos = new Drain(this).forLeave(timeoutNanos);
    } finally {
      draining = false;
    }
  }

  /**
   * Gives pending outgoing and incoming messages time to be delivered, and then tells the receivers
   * that this node has stopped sending.
   */
  public void drainForShutdown() {
    if (isRunning()) {
      draining = true;
      new Drain(this).forShutdown(channels.values(), leftOfLeaveNanos);
    }
  }

  /** Tells the watchers that need to know of a fatal error. They may run application code. */
  public void failed(Consumer<Throwable> onError) {
    channels.values().forEach(channel -> Guard.run(channel::failed, onError));
  }

  void stopApplicationChannels() {
    channels.values().stream()
        .filter(channel -> !Channels.belongsToAFeature(channel.name()))
        .forEach(OpenChannel::stopping);
  }

  /**
   * Waits for a future, and returns whether it succeeded. An unfinished future is cancelled, so
   * that its producer can discard it.
   */
  boolean await(CompletableFuture<?> future, long timeoutNanos) {
    if (!future.isDone() && timeoutNanos > 0) {
      host.await(future, timeoutNanos);
    }
    future.cancel(false);
    return !future.isCompletedExceptionally();
  }

  /** Stops sending and receiving immediately, and drops the pending messages. */
  public void close() {
    if (closed) {
      return;
    }
    closed = true;
    var current = sender;
    if (current != null) {
      current.close();
    }
    for (var name : channels.keySet()) {
      var handlerQueue = handlerQueues.get(name);
      if (handlerQueue != null && handlerQueue.stop()) {
        host.log().log(
            Level.INFO, "Channel " + name + " stopped with calls to its handler waiting");
      }
    }
  }
}
