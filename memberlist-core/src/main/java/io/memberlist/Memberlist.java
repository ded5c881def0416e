package io.memberlist;

import io.memberlist.channel.Channel;
import io.memberlist.channel.ChannelHandler;
import io.memberlist.internal.driver.MemberlistFactory;
import io.memberlist.metrics.Statistics;
import io.memberlist.transport.Address;
import io.memberlist.transport.AdvertisedAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The local node of a cluster. It is created, then started, and can be restarted with the same
 * configuration after a shutdown. All methods may be called from any thread. Arguments must not be
 * null unless a method says otherwise.
 *
 * <p><b>Queries</b> such as {@link #members()} read a snapshot of this node's view of the cluster,
 * and never block. Another member may have a different view until the news has reached it.
 *
 * <p><b>A stopped node</b> is one that has not been started, has been shut down, or has had a fatal
 * error. It knows no members, so queries return empty results. Methods that need a running node
 * throw {@link IllegalStateException}. A node that has {@linkplain #leave left} is not stopped
 * until it is shut down.
 *
 * <p><b>Blocking methods</b> say what they wait for. If the calling thread is interrupted, such a
 * method restores the interrupt flag and throws {@link OperationInterruptedException}; the
 * operation may still take effect. There are two exceptions: {@link #shutdown()} stops the node
 * even on an interrupted thread, and {@link #leave} returns normally if it no longer has to wait
 * for gossip.
 *
 * <p><b>Callbacks</b> of an {@link EventDelegate} may call any method, although {@link #ping} times
 * out in the first {@code notifyJoin}, when the node does not receive yet. {@link AliveDelegate},
 * {@link Delegate#getBroadcasts} and {@link PingDelegate#ackPayload} run on the thread that drives
 * the membership protocol, and so cannot wait for it. From there, {@code join}, {@code leave},
 * {@code updateNode}, {@code ping}, {@code sync}, {@code forget} and {@code shutdown} throw {@code
 * IllegalStateException}.
 *
 * <p>All exceptions are unchecked. Failures of the network or of other members are reported as
 * {@link MemberlistException} or one of its subclasses.
 */
public interface Memberlist extends AutoCloseable {

  /** The lifecycle status of a node. */
  enum Status {
    /** Not started, shut down, or stopped by a fatal error (see {@link Memberlist#failure()}). */
    STOPPED,
    /** Participating in the cluster. */
    RUNNING,
    /** Has left the cluster, but still responds until it is shut down or joins again. */
    LEFT
  }

  /**
   * Creates a node without starting any threads or opening any sockets.
   *
   * @param config the node's settings and delegates
   * @return a stopped node, which runs after {@link #start()}
   */
  static Memberlist of(Config config) {
    return MemberlistFactory.of(config);
  }

  /**
   * Creates a node and starts it. This blocks and throws as {@link #start()} does.
   *
   * @param config the node's settings and delegates
   * @return a running node, which is alone until it {@linkplain #join(Collection) joins} a cluster
   *     or another node joins it
   */
  static Memberlist create(Config config) {
    var memberlist = of(config);
    memberlist.start();
    return memberlist;
  }

  /**
   * Binds the sockets and makes this node the only member of its cluster, without contacting any
   * other node. Blocks until the event delegate has been notified of the local node's join. If the
   * start fails, nothing is left running or bound. An exception from {@link Delegate#beforeStart}
   * or {@link Delegate#nodeMeta} reaches the caller.
   *
   * @throws IllegalStateException if the node is not stopped, or is shut down while it starts
   * @throws TransportBindException if the port is in use or the address is not local
   * @throws NodeMetadataException if the delegate's metadata exceeds 512 bytes
   * @throws VetoException if this node's own {@link AliveDelegate} refuses it
   * @throws MemberlistException if the node cannot start for another reason
   */
  void start();

  /** Returns the lifecycle status of this node. */
  Status status();

  /**
   * Returns the fatal error that stopped this node, as reported to {@link
   * EventDelegate#notifyFailure}. Empty if there was none; cleared by the next {@link #start()}.
   */
  Optional<Throwable> failure();

  /**
   * Returns the problems that this node has detected in its own operation, or an empty list if
   * there are none. Never blocks, whatever the state of the node.
   */
  List<Problem> problems();

  /**
   * Joins a cluster as {@link #join(Collection, Duration)} does, and throws the same exceptions,
   * but has no deadline for the whole call. At each address, connecting and the exchange may each
   * take up to {@link Config#tcpTimeout()}.
   *
   * @param seeds the nodes to contact, each as {@code [name/]host[:port]}
   * @return how many addresses responded, and why the others failed
   */
  JoinResult join(Collection<String> seeds);

  /**
   * Joins a cluster by exchanging member lists with every address of every seed (a known member),
   * at most 10 at a time. After {@link #leave}, the node first announces itself again. A response
   * does not imply a cluster: {@link JoinResult#others()} is 0 if only the local node responded, or
   * if another node has its name ({@link JoinResult#nameTaken()}).
   *
   * <p>Blocks until every address has responded or failed, or the deadline has passed. Once another
   * node has accepted this one, the call waits for the remaining addresses only for a second plus
   * the time that the latest answer took. The result lists them as timed out, though they may still
   * respond later. A seed that is malformed or cannot be resolved counts as one that failed.
   *
   * @param seeds the nodes to contact, each as {@code [name/]host[:port]}, such as {@code
   *     10.0.0.7:7946}. If there are none, the call does nothing and the result's counts are 0
   * @param deadline the time limit for the whole call; seeds reached by then count as joined
   * @return how many addresses responded, and why the others failed
   * @throws NoSeedReachableException if every seed failed; it has the reason for each
   * @throws ProtocolMismatchException if all seeds responded but share no protocol version with
   *     this node
   * @throws IllegalArgumentException if {@code deadline} is zero or negative
   * @throws IllegalStateException if the node is stopped
   */
  JoinResult join(Collection<String> seeds, Duration deadline);

  /**
   * Leaves the cluster gracefully, so that the other members see this node as {@link
   * NodeState#LEFT} and not as failed. The node keeps responding until {@link #shutdown()}, and can
   * {@linkplain #join(Collection) join} again.
   *
   * <p>Blocks until the leave has been gossiped as often as any other change. Members do not
   * acknowledge it. There is no such wait if the node is alone or has already left. Within the same
   * time limit, this then waits for members to confirm the messages of this node's channels, but
   * does not throw if they do not.
   *
   * @param timeout how long to wait; zero means 60 s
   * @throws OperationTimeoutException if the leave was not gossiped in time; the node has still
   *     left
   * @throws IllegalArgumentException if {@code timeout} is negative
   * @throws IllegalStateException if the node is stopped
   */
  void leave(Duration timeout);

  /**
   * Reloads the local node's metadata from {@link Delegate#nodeMeta} and announces it. If it has
   * changed, each member's {@link EventDelegate#notifyUpdate} is called as the news arrives.
   *
   * <p>Blocks until the announcement has been gossiped as often as any other change, or has been
   * replaced by a newer one. Members do not acknowledge it. A node that is alone does not wait.
   *
   * @param timeout how long to wait; zero means 60 s
   * @throws NodeMetadataException if the metadata exceeds 512 bytes; the node keeps its old
   *     metadata
   * @throws VetoException if this node's own {@link AliveDelegate} refuses the new metadata
   * @throws OperationTimeoutException if the announcement was not gossiped in time; the metadata
   *     has still changed, and continues to spread
   * @throws IllegalArgumentException if {@code timeout} is negative
   * @throws IllegalStateException if the node is stopped or has left
   */
  void updateNode(Duration timeout);

  /**
   * Returns all nodes that are alive or suspected, including the local node unless it has left. The
   * list is an immutable snapshot in no particular order.
   */
  List<Node> members();

  /**
   * Returns a number that grows with every change of {@link #members()}, also across restarts, so
   * that a caller can tell in constant time whether something it derived from them is still
   * current. A new round-trip time is not a change. The number may grow without a visible change.
   * Read it before the members.
   *
   * @return 0 if the node is stopped
   */
  long membershipVersion();

  /** Returns all known nodes, including those that failed or left and are not yet pruned. */
  List<Node> allNodes();

  /**
   * Returns the failed members that have not returned, been removed by {@link #forget}, or expired
   * after {@link RejoinOptions#forgetAfter()}, oldest failure first. Each is the last known
   * snapshot, with the failure time as {@link Node#stateChange()}. If rejoin is disabled, a member
   * is listed until its record is pruned.
   */
  List<Node> missing();

  /** Returns the number of {@link #members()}. */
  int numMembers();

  /**
   * Returns the node with the given name, if it is among {@link #allNodes()}. It may have failed or
   * left, so check its {@link Node#state()}.
   *
   * @param name the node's {@linkplain Node#name() name}
   */
  Optional<Node> node(String name);

  /**
   * Returns a snapshot of the local node, also after it has left.
   *
   * @throws IllegalStateException if the node is stopped, as it still is in the constructor of a
   *     Spring bean
   */
  Node localNode();

  /**
   * Returns the address that this node announces to other members, and why it was chosen.
   *
   * @throws IllegalStateException if the node is stopped
   */
  AdvertisedAddress advertisedAddress();

  /**
   * Returns what the local node has observed about another node, such as its last answer to a ping.
   * The result is empty if the name is unknown.
   *
   * @param name the node's {@linkplain Node#name() name}
   */
  Optional<NodeDetails> details(String name);

  /**
   * Returns this node's assessment of its own health, where 0 is healthy. The higher the score, the
   * more slowly it probes, so that it does not mistake its own delays for failures of others.
   */
  int healthScore();

  /**
   * Returns the effective configuration, with all defaults filled in. While the node runs, it has
   * the port that was actually bound.
   */
  Config config();

  /** Returns the counters and gauges, which are retained across restarts. */
  Statistics statistics();

  /**
   * Sets the observer of individual messages, replacing any previous one. The observer is retained
   * across restarts of the node.
   *
   * @param observer the observer, or null for none (and no overhead)
   */
  void observe(@Nullable TrafficObserver observer);

  /** Returns the current sizes of this node's queues. */
  QueueSizes queues();

  /** Returns the keyring; empty if there is none. */
  Optional<Keyring> keyring();

  /**
   * Opens a channel, whose messages arrive once and in order. Open it before {@link #start()}, so
   * that it misses nothing. It stays open across restarts of the node. This method does not block.
   *
   * @param name the name under which all members open this channel, 1 to 128 bytes of UTF-8. Names
   *     that begin with {@code memberlist.} are reserved for the library
   * @param handler receives the channel's messages, and is told when some may have been lost
   * @return the channel, for sending and for closing it
   * @throws IllegalArgumentException if the name is empty, too long or not valid Unicode, or is one
   *     that the node itself uses
   * @throws IllegalStateException if a channel of that name is open
   */
  Channel channel(String name, ChannelHandler handler);

  /**
   * Sends an application message as a single UDP packet, to the receiver's {@link
   * Delegate#notifyMsg}. The call returns once the operating system has the packet. The packet may
   * be lost, and the sender is not told of that, not even if the receiver is down.
   *
   * <p>A message is never split. Keep it below about 1,300 bytes, so that with its headers and
   * encryption it fits into the default {@link Config#udpBufferSize()} of 1,400. That size is not
   * enforced, but the network may fragment or drop a larger packet. The operating system refuses
   * one of more than about 64 KiB after compression, and some systems have a lower limit.
   *
   * @param to the receiver, as returned by {@link #members()} or {@link #node}
   * @param message the bytes to send, which may be empty; the caller may reuse the array afterwards
   * @throws TransportException if the operating system refuses the packet, for example as too large
   * @throws IllegalStateException if the node is stopped
   */
  void sendBestEffort(Node to, byte[] message);

  /**
   * Sends an application message over a new TCP connection, to the receiver's {@link
   * Delegate#notifyMsg}. Blocks until the operating system has the whole message. Connecting and
   * writing may each take up to {@link Config#tcpTimeout()}.
   *
   * <p>The receiver does not acknowledge the message, so a normal return does not prove delivery.
   * The message is lost if the receiver stops, cannot decrypt it, or has a queue that stays full.
   * Messages may arrive in any order. Use a {@link #channel} if the order matters, or if a loss
   * must be noticed.
   *
   * @param to the receiver, as returned by {@link #members()} or {@link #node}
   * @param message the bytes to send, at most 20 MiB. With encryption, that limit also applies to
   *     the encrypted message with its headers. An empty message is sent, but not delivered. The
   *     caller may reuse the array afterwards
   * @throws TransportException if the connection cannot be established, or writing fails or times
   *     out
   * @throws IllegalArgumentException if the message is too large
   * @throws IllegalStateException if the node is stopped
   */
  void sendReliable(Node to, byte[] message);

  /**
   * Sends an application message as a single UDP packet to any address, whether or not it is a
   * member's. Delivery and size are as for {@link #sendBestEffort}. If the address is unresolved,
   * the call blocks while it looks up the host name.
   *
   * @param to the receiver's address, and its node name if that is known
   * @param message the bytes to send, which may be empty; the caller may reuse the array afterwards
   * @throws TransportException if the host is unknown, or the operating system refuses the packet
   * @throws IllegalArgumentException if {@code to} has no node name although {@link
   *     Config#requireNodeNames()} is set
   * @throws IllegalStateException if the node is stopped
   */
  void sendToAddress(Address to, byte[] message);

  /**
   * Sends one ping over UDP to a node, which need not be a member. Blocks until the answer arrives,
   * for at most {@link Config#probeTimeout()}. An unresolved address is looked up first.
   *
   * @param nodeName the name of the node that is expected at the address. A node with another name
   *     does not answer. If it is empty, any node answers
   * @param address the node's address and port
   * @return the round-trip time
   * @throws NoPingResponseException if no answer arrives in time
   * @throws TransportException if the host is unknown, or the ping cannot be sent
   * @throws IllegalArgumentException if {@code nodeName} is empty although {@link
   *     Config#requireNodeNames()} is set
   * @throws IllegalStateException if the node is stopped
   */
  Duration ping(String nodeName, InetSocketAddress address);

  /**
   * Changes whether the running node requires encryption, so that a cluster can turn encryption on
   * or off without downtime. The change lasts until the node stops, so change the configuration
   * too: a restart uses the configured values again, and the Spring Boot starter restarts a failed
   * node by itself. This method does not block.
   *
   * @param incoming the new {@link Config#gossipVerifyIncoming()}: whether a node that has a key
   *     refuses unencrypted traffic
   * @param outgoing the new {@link Config#gossipVerifyOutgoing()}: whether a node that has a key
   *     encrypts what it sends
   * @throws IllegalStateException if the node is stopped
   */
  void verify(boolean incoming, boolean outgoing);

  /**
   * Exchanges member lists and the delegate's {@linkplain Delegate#localState state} with one
   * random alive member now, instead of at the next periodic exchange. Blocks until that member's
   * answer has been merged. Connecting and the exchange may each take up to {@link
   * Config#tcpTimeout()}.
   *
   * @throws TransportException if the chosen member cannot be reached; no other is tried
   * @throws MemberlistException if the exchange fails for another reason
   * @throws IllegalStateException if the node is stopped, or no other member is alive
   */
  void sync();

  /**
   * Forgets a node that is dead or has left. This node no longer lists it or tries to reconnect to
   * it; other members are not notified. Blocks until the node has been removed, which needs no
   * network traffic.
   *
   * @param name the {@linkplain Node#name() name} of the node to forget
   * @return true if the node was forgotten, false if the name is unknown
   * @throws IllegalStateException if the named node is alive, suspected or the local node, or if
   *     the local node is stopped
   */
  boolean forget(String name);

  /**
   * Stops the node without notifying the cluster. Call {@link #leave} first, or the other members
   * will report a failure. Does nothing if the node is already stopped.
   *
   * <p>Blocks until the sockets are closed and the node's threads have ended. Channels first
   * deliver what they have accepted, for one second or, if that is longer, for what remained of the
   * time for {@link #leave}. Their handlers then get up to 3 s to finish. Events and messages that
   * are already queued are still passed to the delegates. A delegate that has not finished them
   * after 3 s is interrupted, and the call returns without it.
   */
  void shutdown();

  /**
   * Stops the node as {@link #shutdown()} does, without leaving the cluster first. It never throws:
   * from a callback that may not call {@code shutdown}, it logs an error and leaves the node
   * running.
   */
  @Override
  default void close() {
    shutdown();
  }
}
