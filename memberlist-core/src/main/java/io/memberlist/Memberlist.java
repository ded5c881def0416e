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
 * configuration after a shutdown. All methods may be called from any thread; queries read a
 * snapshot and never block.
 *
 * <p>Before {@link #start()} and after {@link #shutdown()}, queries return empty results, and
 * {@link #localNode()}, joins, sends and pings throw {@code IllegalStateException}. A blocking call
 * that is interrupted restores the interrupt flag and throws {@link OperationInterruptedException}.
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

  /** Creates a node without starting any threads or opening any sockets. */
  static Memberlist of(Config config) {
    return MemberlistFactory.of(config);
  }

  /** Creates and starts a node. */
  static Memberlist create(Config config) {
    var memberlist = of(config);
    memberlist.start();
    return memberlist;
  }

  /**
   * Binds the sockets and announces the node, without contacting any other node. When this method
   * returns, the event delegate has been notified of the local node's join.
   *
   * @throws IllegalStateException if the node is not stopped
   * @throws TransportBindException if the port is in use or the address is not local
   * @throws MemberlistException on any other failure; nothing is left running or bound
   */
  void start();

  /** Returns the lifecycle status of this node. */
  Status status();

  /**
   * Returns the fatal error that stopped this node, as reported to {@link
   * EventDelegate#notifyFailure}. Empty if there was none; cleared by the next {@link #start()}.
   */
  default Optional<Throwable> failure() {
    return Optional.empty();
  }

  /**
   * Returns the problems that this node has detected in its own operation, or an empty list if
   * there are none. Never blocks, whatever the state of the node.
   */
  default List<Problem> problems() {
    return List.of();
  }

  /** The same as {@link #join(Collection, Duration)} without a deadline. */
  JoinResult join(Collection<String> seeds);

  /**
   * Joins a cluster by exchanging member lists with every address of every seed (a known member),
   * at most 10 at a time. After {@link #leave}, the node first announces itself again. A response
   * does not imply a cluster: {@link JoinResult#others()} is 0 if only the local node responded, or
   * if another node has its name.
   *
   * <p>Once another node has accepted this one, the call waits only about one more second for the
   * remaining addresses. The result lists them as timed out, though they may still respond later.
   *
   * @param seeds {@code [name/]host[:port]}; if empty, the counts are 0 and nothing is thrown
   * @param deadline the time limit for the whole call; seeds reached by then count as joined
   * @throws NoSeedReachableException if no seed responded
   * @throws ProtocolMismatchException if all seeds responded but share no protocol version
   */
  JoinResult join(Collection<String> seeds, Duration deadline);

  /**
   * Leaves the cluster gracefully and waits until the other members know. The node keeps responding
   * until {@link #shutdown()}. Within the same time limit, this also waits for members to confirm
   * the messages of its channels. Otherwise it returns immediately if the node has already left.
   *
   * @param timeout how long to wait; zero means 60 s
   * @throws OperationTimeoutException if not confirmed in time; the node has still left
   */
  void leave(Duration timeout);

  /**
   * Reloads the local node's metadata from the delegate and announces it.
   *
   * @param timeout how long to wait; zero means 60 s
   * @throws NodeMetadataException if the metadata exceeds 512 bytes
   * @throws OperationTimeoutException if propagation was not confirmed in time
   */
  void updateNode(Duration timeout);

  /**
   * Returns all nodes that are alive or suspected, including the local node. The list is immutable
   * and in no particular order.
   */
  List<Node> members();

  /**
   * Returns a number that grows with every change of {@link #members()}, also across restarts, so
   * that a caller can tell in constant time whether something it derived from them is still
   * current. A new round-trip time is not a change. The number may grow without a visible change.
   * Read it before the members.
   *
   * @return 0 if there is no version: the node is stopped, or the implementation keeps none
   */
  default long membershipVersion() {
    return 0;
  }

  /** Returns all known nodes, including those that failed or left and are not yet pruned. */
  List<Node> allNodes();

  /**
   * Returns the failed members that have not returned, been removed by {@link #forget}, or expired
   * after {@link RejoinOptions#forgetAfter()}, oldest failure first. Each is the last known
   * snapshot, with the failure time as {@link Node#stateChange()}. If rejoin is disabled, a member
   * is listed until its record is pruned.
   */
  default List<Node> missing() {
    return allNodes().stream().filter(node -> node.state() == NodeState.DEAD).toList();
  }

  /** Returns the number of {@link #members()}. */
  int numMembers();

  /** Returns the node with the given name, if it is known. */
  Optional<Node> node(String name);

  /**
   * Returns the local node.
   *
   * @throws IllegalStateException if the node is not running, as in the constructor of a bean
   */
  Node localNode();

  /** Returns the address that this node announces, and why. */
  AdvertisedAddress advertisedAddress();

  /** Returns what the local node has observed about the named node. */
  Optional<NodeDetails> details(String name);

  /**
   * Returns this node's assessment of its own health, where 0 is healthy. The higher the score, the
   * more slowly it probes, so that it does not mistake its own delays for failures of others.
   */
  int healthScore();

  /** Returns the effective configuration, with the actual port and all defaults filled in. */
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
   * that it misses nothing.
   *
   * @param name 1 to 128 bytes of UTF-8; names that begin with {@code memberlist.} are the
   *     library's
   * @throws IllegalStateException if a channel of that name is open
   */
  default Channel channel(String name, ChannelHandler handler) {
    return MemberlistFactory.behind(this).channel(name, handler);
  }

  /** Sends an application message as a single datagram, which may be lost. */
  void sendBestEffort(Node to, byte[] message);

  /**
   * Sends an application message over a stream. This returns once the operating system has the
   * whole message; the receiver does not acknowledge it. Messages have no order, and are lost if
   * the receiver stops or its queue stays full.
   */
  void sendReliable(Node to, byte[] message);

  /** Sends an application message as a single datagram to any address, member or not. */
  void sendToAddress(Address to, byte[] message);

  /**
   * Measures the round-trip time to a node.
   *
   * @throws NoPingResponseException if no response arrives within {@code probeTimeout}
   */
  Duration ping(String nodeName, InetSocketAddress address);

  /** Sets {@code gossipVerifyIncoming} and {@code gossipVerifyOutgoing} of the running node. */
  void verify(boolean incoming, boolean outgoing);

  /**
   * Exchanges the member list with one random member now.
   *
   * @throws IllegalStateException if there is no other member
   */
  void sync();

  /**
   * Forgets a node that is dead or has left. This node no longer lists or searches for it; others
   * are not notified.
   *
   * @return false if the name is unknown
   * @throws IllegalStateException if the node is alive or suspect
   */
  boolean forget(String name);

  /**
   * Stops the node without notifying the cluster. Does nothing if it is already stopped. Channels
   * first deliver what they have accepted, for one second or what remained of the time for {@link
   * #leave}.
   */
  void shutdown();

  /** The same as {@link #shutdown()}; never throws. */
  @Override
  default void close() {
    shutdown();
  }
}
