package io.memberlist.transport;

import static java.util.Objects.requireNonNull;

import io.memberlist.NoAdvertiseAddressException;
import io.memberlist.internal.guard.AsyncLog;
import io.memberlist.internal.guard.Guard;
import io.memberlist.internal.net.AddressChoice;
import io.memberlist.internal.net.ConnectFailures;
import io.memberlist.internal.net.IpAddress;
import io.memberlist.internal.net.MachineAddress;
import io.memberlist.metrics.Statistics;
import java.io.IOException;
import java.net.ConnectException;
import java.net.DatagramPacket;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends packets over UDP and streams over TCP. It uses plain sockets, because a channel closes
 * permanently when an interrupted thread sends through it.
 */
public final class NetTransport implements Transport {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.transport");
  private static final long THREAD_STOP_SECONDS = 5;

  private final String nodeName;
  private final List<String> bindAddrs;
  private final List<PacketReader> readers;
  private final BoundSockets sockets;
  private final Supplier<List<MachineAddress>> machineAddresses;
  private final Set<SocketConnection> connections = ConcurrentHashMap.newKeySet();
  private final List<Thread> threads = new CopyOnWriteArrayList<>();
  private final CountDownLatch stopped = new CountDownLatch(1);

  NetTransport(
      String nodeName,
      List<String> bindAddrs,
      Statistics statistics,
      BoundSockets sockets,
      Supplier<List<MachineAddress>> machineAddresses) {
    this.nodeName = nodeName;
    this.bindAddrs = List.copyOf(bindAddrs);
    this.readers = sockets.packets.stream().map(udp -> new PacketReader(udp, statistics)).toList();
    this.sockets = sockets;
    this.machineAddresses = machineAddresses;
  }

  /** Returns a factory of transports that bind to the configured address and port. */
  public static TransportFactory factory() {
    return context ->
        bind(
            context.nodeName(),
            List.of(context.bindAddr()),
            context.bindPort(),
            context.statistics());
  }

  /**
   * Binds a UDP and a TCP socket on each address.
   *
   * @param nodeName the node's name, which is used in thread names
   * @param bindAddrs IP literals, at least one; packets are sent from the first
   * @param port the port of all sockets, or 0 for any free one
   * @param statistics where received bytes are counted
   * @throws io.memberlist.TransportBindException if a socket cannot be bound, in which case none
   *     stays bound
   */
  public static NetTransport bind(
      String nodeName, List<String> bindAddrs, int port, Statistics statistics) {
    var sockets = BoundSockets.bind(bindAddrs, port, new BoundSockets.Opener());
    return new NetTransport(nodeName, bindAddrs, statistics, sockets, MachineAddress::all);
  }

  @Override
  public int boundPort() {
    return sockets.port();
  }

  @Override
  public AdvertisedAddress finalAdvertiseAddress(@Nullable String ip, int port) {
    int advertisedPort = port == 0 ? boundPort() : port;
    if (ip != null) {
      var literal = IpAddress.parse(ip);
      if (literal == null) {
        throw new IllegalArgumentException("advertiseAddr \"" + ip + "\" is not an IP address");
      }
      return new AdvertisedAddress(literal, advertisedPort, "configured");
    }
    var bound = requireNonNull(IpAddress.parse(bindAddrs.getFirst()));
    return IpAddress.isUnspecified(bound)
        ? addressOfMachine(advertisedPort)
        : new AdvertisedAddress(bound, advertisedPort, "bind address");
  }

  private AdvertisedAddress addressOfMachine(int port) {
    var candidates = machineAddresses.get();
    var choice =
        AddressChoice.of(candidates)
            .orElseThrow(
                () -> new NoAdvertiseAddressException(AddressChoice.rejections(candidates)));
    if (choice.fallback()) {
      log.warn(
          "Announcing {}, {}; set advertiseAddr (in Spring Boot memberlist.advertise-addr) if other"
              + " members cannot reach it{}",
          IpAddress.text(choice.address().ip()),
          choice.reason(),
          Boolean.getBoolean("java.net.preferIPv4Stack")
              ? ". -Djava.net.preferIPv4Stack=true keeps IPv6 addresses from being used"
              : "");
    }
    return new AdvertisedAddress(choice.address().ip(), port, choice.reason());
  }

  @Override
  public synchronized void start(PacketListener packets, StreamListener streams) {
    if (isStopped() || !threads.isEmpty()) {
      throw new IllegalStateException("a transport can be started only once");
    }
    for (int i = 0; i < bindAddrs.size(); i++) {
      var listening = sockets.streams.get(i);
      var reader = readers.get(i);
      threads.add(newThread("udp-" + i, packets, "receive packets", () -> reader.receive(packets)));
      threads.add(
          newThread("accept-" + i, packets, "accept a stream", () -> accept(listening, streams)));
    }
    for (var thread : threads) {
      thread.start();
    }
  }

  private Thread newThread(
      String role, PacketListener listener, String description, ReceiveLoop.Step step) {
    // Linked here, once, because the threads would race to link them as they start.
    BooleanSupplier isStopped = this::isStopped;
    Consumer<Throwable> onFailure = listener::onFailure;
    var loop = new ReceiveLoop(description, step, isStopped, untilStopped(stopped));
    return Guard.newDaemonThread(
        nodeName, role, () -> Guard.runEssential(loop, isStopped, onFailure));
  }

  /** Returns a pause that ends early when the latch is released. */
  static ReceiveLoop.Pause untilStopped(CountDownLatch stopped) {
    return nanos -> {
      var ignored = stopped.await(nanos, TimeUnit.NANOSECONDS);
    };
  }

  private void accept(ServerSocket listening, StreamListener listener) throws IOException {
    var connection = register(listening.accept());
    try {
      listener.onStream(connection);
    } catch (Throwable e) {
      AsyncLog.write(
          () -> log.error("Stream from {} could not be served", connection.remoteAddress(), e));
      connection.close();
    }
  }

  @Override
  public long droppedPackets() {
    return readers.stream().mapToLong(PacketReader::dropped).sum();
  }

  @Override
  public long writeTo(byte[] buffer, int offset, int length, Address to) throws IOException {
    requireResolved(to);
    try {
      var packet = new DatagramPacket(buffer, offset, length, to.socketAddress());
      long sentNanos = System.nanoTime(); // taken before sending, so that no ack can precede it
      sockets.packets.getFirst().send(packet);
      return sentNanos;
    } catch (IllegalArgumentException e) {
      throw new IOException("cannot send to " + to + ": " + e.getMessage(), e);
    }
  }

  @Override
  public StreamConnection dial(Address to, Duration timeout) throws IOException {
    requireResolved(to);
    if (!timeout.isPositive()) {
      throw new SocketTimeoutException("no time left to connect to " + to);
    }
    var socket = new Socket(Proxy.NO_PROXY); // members talk to each other directly
    long start = System.nanoTime();
    long millis = timeout.plusNanos(999_999).toMillis();
    try {
      socket.connect(to.socketAddress(), (int) Math.min(Integer.MAX_VALUE, millis));
    } catch (IOException | IllegalArgumentException e) {
      socket.close();
      if (e instanceof ConnectException refused) {
        throw ConnectFailures.classify(
            refused, Duration.ofNanos(System.nanoTime() - start), to.toString());
      }
      throw e instanceof IOException io
          ? io
          : new IOException("cannot connect to " + to + ": " + e.getMessage(), e);
    }
    return register(socket);
  }

  private static void requireResolved(Address to) throws UnknownHostException {
    if (to.socketAddress().isUnresolved()) {
      throw new UnknownHostException(to.socketAddress().getHostString());
    }
  }

  /** Remembers the stream, so that {@link #shutdown()} closes it. */
  private SocketConnection register(Socket socket) throws IOException {
    try {
      var connection = new SocketConnection(socket, connections::remove);
      connections.add(connection);
      if (isStopped()) {
        connection.close();
        throw new IOException("the transport was shut down");
      }
      return connection;
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }

  private boolean isStopped() {
    return stopped.getCount() == 0;
  }

  @Override
  public void shutdown() {
    stopped.countDown();
    sockets.close();
    for (var connection : connections) {
      try {
        connection.close();
      } catch (IOException e) {
        log.debug("Could not close a stream: {}", e.toString());
      }
    }
    await(threads);
  }

  /**
   * Waits for the threads, other than the caller, to end. It ignores interrupts, because the caller
   * of a shutdown relies on nothing being received afterwards.
   */
  static void await(List<Thread> threads) {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(THREAD_STOP_SECONDS);
    for (var thread : threads) {
      Guard.joinUninterruptibly(thread, Duration.ofNanos(deadline - System.nanoTime()));
    }
  }
}
