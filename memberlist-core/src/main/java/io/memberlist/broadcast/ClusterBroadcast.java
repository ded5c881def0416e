package io.memberlist.broadcast;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Broadcasts application messages to all members, delivering each at most once. A member forwards a
 * new message by gossip, so it also reaches members that the sender does not know. Large messages
 * are instead sent directly to each member over a stream. Thread-safe; starts no threads.
 *
 * <p>Connect it to the node through a {@code Delegate}:
 *
 * <pre>{@code
 * var broadcast = new ClusterBroadcast(ClusterBroadcastOptions.DEFAULT, System::nanoTime, cluster);
 *
 * public void notifyMsg(byte[] message) {
 *   if (broadcast.received(message)) {
 *     handle(message);
 *   }
 * }
 *
 * public TransmitLimitedQueue broadcastQueue() {
 *   return broadcast.queue();
 * }
 * }</pre>
 *
 * <p>Identical messages count as duplicates for as long as they are remembered, so put an id into a
 * message that may be repeated. Messages are unordered, and a member that joins later does not get
 * earlier ones.
 */
public final class ClusterBroadcast {

  /** The operations that a broadcast needs from the node. */
  public interface Cluster {

    /** Returns the cluster size, which determines how often each member forwards a message. */
    int numNodes();

    /**
     * Sends a message to every other member, each over a separate stream. Called on the publishing
     * thread. The implementation decides whether to wait, and what to do about members that it
     * cannot reach.
     */
    void sendReliable(byte[] message);

    /** Called with the number of messages evicted from the full queue before being spread. */
    default void dropped(long count) {}
  }

  /**
   * The queue's bound in a small cluster. Without one, the queue of an isolated node would grow.
   */
  private static final int MIN_QUEUE_DEPTH = 1024;

  private final ClusterBroadcastOptions options;
  private final LongSupplier nanoTime;
  private final Cluster cluster;
  private final KnownMessages known;
  private final TransmitLimitedQueue queue;
  private final AtomicLong reportedDrops = new AtomicLong();

  /**
   * Creates an instance with no remembered or queued messages.
   *
   * @param nanoTime a monotonic clock
   */
  public ClusterBroadcast(ClusterBroadcastOptions options, LongSupplier nanoTime, Cluster cluster) {
    this.options = options;
    this.nanoTime = nanoTime;
    this.cluster = cluster;
    known = new KnownMessages(options.maxRemembered(), options.window().toNanos());
    queue =
        new TransmitLimitedQueue(
            options.retransmitMult(),
            cluster::numNodes,
            () -> Math.max(MIN_QUEUE_DEPTH, 2 * cluster.numNodes()));
  }

  /**
   * Sends a message to all other members. Messages of up to {@code maxGossipBytes} are gossiped if
   * they fit into a packet; larger ones are sent over streams before this returns, unless {@link
   * Cluster#sendReliable} is asynchronous. If the message comes back, {@link #received} treats it
   * as a duplicate.
   *
   * @throws IllegalArgumentException if the message is empty or longer than {@code maxBytes}
   */
  public void publish(byte[] message) {
    if (message.length == 0 || message.length > options.maxBytes()) {
      throw new IllegalArgumentException(
          "a message of "
              + message.length
              + " bytes cannot be published; 1 to "
              + options.maxBytes()
              + " bytes are allowed");
    }
    known.add(message, nanoTime.getAsLong());
    if (canGossip(message)) {
      gossip(message);
    } else {
      cluster.sendReliable(message.clone());
    }
  }

  /**
   * Handles an incoming message, however it arrived, and gossips it if it is new and small enough.
   *
   * @return true if the message is new and should be delivered
   */
  public boolean received(byte[] message) {
    if (!known.add(message, nanoTime.getAsLong())) {
      return false;
    }
    if (message.length > 0 && canGossip(message)) {
      gossip(message);
    }
    return true;
  }

  private boolean canGossip(byte[] message) {
    return message.length <= options.maxGossipBytes() && queue.fits(message.length);
  }

  private void gossip(byte[] message) {
    queue.queueBroadcast(new Message(message.clone()));
    long dropped = queue.dropped();
    long before = reportedDrops.getAndAccumulate(dropped, Math::max);
    if (dropped > before) {
      cluster.dropped(dropped - before);
    }
  }

  /**
   * Returns the queue of messages awaiting transmission or retransmission, at most max(1024, 2n)
   * for n nodes. Return it from {@code Delegate.broadcastQueue} so that the node drains it and
   * stays idle while it is empty.
   */
  public TransmitLimitedQueue queue() {
    return queue;
  }

  /** Returns the number of messages remembered for duplicate detection. */
  public int numRemembered() {
    return known.size();
  }

  private record Message(byte[] message) implements UniqueBroadcast {

    @Override
    public boolean invalidates(Broadcast other) {
      return false;
    }

    @Override
    public void finished() {
      // no caller waits for the end of a broadcast
    }
  }
}
