package io.memberlist.internal.node;

import io.memberlist.JoinResult;
import io.memberlist.broadcast.NamedBroadcast;
import io.memberlist.internal.codec.NonceSource;
import io.memberlist.internal.core.MemberEvent;
import io.memberlist.internal.core.Protocol;
import io.memberlist.internal.log.LogText;
import io.memberlist.internal.log.Logs;
import io.memberlist.internal.net.Resolver;
import io.memberlist.internal.table.NodeInfo;
import io.memberlist.internal.wire.MessageReader;
import io.memberlist.internal.wire.NodeAddress;
import io.memberlist.transport.Address;
import io.memberlist.transport.AdvertisedAddress;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Where a member runs, and what it is made with besides its configuration. There are two such
 * places: threads and sockets, and the virtual time and network of a simulation.
 *
 * <p>Whatever has to wait is written as steps with a {@link CompletableFuture} between them. Where
 * there are threads, the thread of a stream waits in {@link #dial} and {@link #resumeOnWorker}, and
 * the future is finished when they return; in virtual time a later event finishes it.
 */
public interface NodeRuntime extends Executor {

  /** Something that the core is told or asked. */
  @FunctionalInterface
  interface ProtocolTask {

    /** Called where the core runs; must not wait. */
    void run(Protocol protocol, long now);

    /** The node was shut down before it could run. */
    default void onDiscard() {}
  }

  /** What becomes of an input for the core if there are too many. */
  enum TaskPriority {
    /** The caller waits for room. */
    BLOCKING,
    /** It is queued anyway. Only for inputs that are never queued twice at a time. */
    UNBOUNDED,
    /** It is dropped; taken before {@link #LOW}. */
    HIGH,
    /** It is dropped. */
    LOW
  }

  /**
   * What a node says over a stream that it has opened, and what it makes of the answer.
   *
   * @param <T> what the answer means
   */
  interface StreamExchange<T> {

    /** Receives an action that closes the new connection, and so ends the exchange early. */
    default void onConnected(Runnable close) {}

    /** The connection is there: everything that is to be written. May wait for a delegate. */
    byte[] request();

    /** Until when the next step has to be done, by the node's clock. */
    long deadline();

    /**
     * Whether the peer has anything to say; if not, {@link #readResponse} only tells what that
     * means.
     */
    boolean expectsResponse();

    /** Reads the answer; called where the stream, if there are sockets, has its own thread. */
    T readResponse(InputStream in) throws IOException;
  }

  /** A stream that a peer has opened: one request, at most one answer. Its owner closes it. */
  interface IncomingStream {

    /** The other end. */
    InetSocketAddress remoteAddress();

    /** The request. */
    InputStream input() throws IOException;

    /** Until when everything that follows has to be done, by the node's clock. */
    void setDeadline(long nanos);

    /** Time left until the deadline, at least 0. */
    long remainingNanos();

    /** Whether an I/O error means that the deadline is over. */
    boolean isTimeout(IOException e);

    /** Writes the answer; finished when that has left this node. */
    CompletableFuture<@Nullable Void> respond(byte[] bytes) throws IOException;

    /**
     * Keeps the stream open after it was served, so that the peer notices when this process ends.
     * Returns false if there is no room for that.
     */
    boolean keepOpen();

    /** Reads what has arrived already, so that the peer gets to read the answer. */
    default void discardInput() {}
  }

  /** A packet was not taken that is longer than every system takes. */
  final class PacketTooLargeException extends IOException {
    private static final long serialVersionUID = 1L;

    /** With what the system said. */
    public PacketTooLargeException(int length, IOException cause) {
      super(length + " bytes may exceed the packet size limit: " + LogText.of(cause), cause);
    }
  }

  /** The one monotonic clock of everything that the node does; only differences mean something. */
  long nanoTime();

  /**
   * The wall clock's reading at an instant of the monotonic clock; the same answer for the same
   * argument.
   */
  Instant instant(long nanos);

  /**
   * Gives the core an input. Inputs are taken one at a time, those of the same urgency in their
   * order.
   *
   * @param bytes about what it occupies, for {@code HIGH} and {@code LOW}
   * @return whether there was room
   */
  boolean submit(ProtocolTask task, TaskPriority priority, int bytes);

  /** Number of inputs that wait for the core. */
  int queuedTasks();

  /** Whether the caller was called by the core, which cannot go on before it returns. */
  boolean inProtocolThread();

  /** Whether other threads look at the member, so that its state has to be published for them. */
  boolean isMultiThreaded();

  /** The core has failed to take an input, which is a fault of this library. */
  void onProtocolError(Throwable why);

  /**
   * Runs a task beside the protocol, where it may wait: streams, names, delegates that take their
   * time.
   *
   * @throws java.util.concurrent.RejectedExecutionException if the node is shut down, or there is
   *     no thread
   */
  @Override
  void execute(Runnable task);

  /** Runs an action at that time, which must not wait; null if the node is shut down. */
  @Nullable Future<?> scheduleAt(long nanos, Runnable action);

  /**
   * An answer of the core, for a task that goes on with it where it may wait.
   *
   * @param what is waited for, in words for an exception
   */
  <T> CompletableFuture<T> resumeOnWorker(CompletableFuture<T> answer, String what);

  /**
   * Lets the application's thread wait for the end of something that proceeds in steps.
   *
   * @throws TimeoutException after the limit
   */
  <T> T await(CompletableFuture<T> end, long limitNanos, String what) throws TimeoutException;

  /** There is something to deliver in the lane. */
  void onDeliveryQueued(DeliveryQueue queue);

  /**
   * Sends the first {@code length} bytes as one packet.
   *
   * @throws PacketTooLargeException if that may be the reason why it was not taken
   */
  void send(byte[] packet, int length, Address to) throws IOException;

  /** As {@link #send(byte[], int, Address)}, to a node of that name. */
  default void send(byte[] packet, int length, NodeAddress to, String name) throws IOException {
    send(packet, length, Addresses.target(to, name));
  }

  /**
   * Opens a stream and holds a conversation on it.
   *
   * @param deadline of the connection
   * @return what the conversation came to, when the stream is closed; or an {@link IOException}, or
   *     what the conversation has thrown
   */
  <T> CompletableFuture<T> dial(Address to, long deadline, StreamExchange<T> exchange);

  /**
   * The node is about to tell a peer its address.
   *
   * @param connected whether a stream with it is open; false if one is only tried
   * @throws StreamFailedException if the peer could not do anything with the address
   */
  default void prepareToAdvertise(Address peer, boolean connected) {}

  /** Begins to check whether the machine still has the announced address; does not wait. */
  default void scheduleAddressCheck() {}

  /** Something other than routine probing has happened, so the node should check on itself. */
  default void scheduleSelfCheck() {}

  /** What the node announces as its address. */
  AdvertisedAddress advertisedAddress();

  /** Whether the node is being shut down: what fails from now on is no news. */
  boolean isClosed();

  /** A random generator that all of the member's threads may use. */
  RandomGenerator random();

  /** For encryption. */
  NonceSource nonces();

  /** Reads messages for one of the threads that take packets. */
  default MessageReader messageReader() {
    return new MessageReader();
  }

  /** Looks up the names in seeds. */
  Resolver resolver();

  /** Port that a seed without one may mean, besides the usual one; 0 for none. */
  int seedPort();

  /** Where lines for the log go. */
  Logs logs();

  /** Which parts of the protocol are on. */
  default Protocol.Options protocolOptions() {
    return Protocol.Options.DEFAULT;
  }

  /** May return an equal copy that other nodes in this process hold, to save memory. */
  default NodeInfo intern(NodeInfo announced) {
    return announced;
  }

  /** The same for a queued rumour. */
  default NamedBroadcast intern(NamedBroadcast rumour) {
    return rumour;
  }

  /** An event is about to be queued for the application. */
  default void onEvent(MemberEvent event) {}

  /** A rejoin round has reached somebody. */
  default void onRejoin(JoinResult result) {}
}
