package io.memberlist.transport;

import io.memberlist.internal.guard.AsyncLog;
import io.memberlist.internal.guard.CleanThreads;
import io.memberlist.internal.net.IpAddress;
import io.memberlist.metrics.Metric;
import io.memberlist.metrics.Statistics;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A transport on a {@link MockNetwork}. Packets arrive in order and are lost only if 1024 are
 * already queued; streams are in-memory pipes.
 */
public final class MockTransport implements Transport {

  static final InetAddress HOST = IpAddress.inetAddress(new byte[] {127, 0, 0, 1});

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.transport");
  private static final int QUEUE_CAPACITY = 1024;

  private final CleanThreads clean = CleanThreads.withCurrentLoader();
  private final MockNetwork network;
  private final String name;
  private final int port;
  private final Statistics statistics;
  private final Map<MockStream, Boolean> streams = Collections.synchronizedMap(new WeakHashMap<>());
  private final List<Thread> threads = new CopyOnWriteArrayList<>();
  private final ThreadPoolExecutor reader;
  private volatile @Nullable PacketListener packetListener;
  private volatile @Nullable StreamListener streamListener;

  MockTransport(MockNetwork network, String name, int port, Statistics statistics) {
    this.network = network;
    this.name = name;
    this.port = port;
    this.statistics = statistics;
    var queue = new ArrayBlockingQueue<Runnable>(QUEUE_CAPACITY);
    reader = new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS, queue, this::newThread);
  }

  private Thread newThread(Runnable work) {
    var thread = clean.newThread("memberlist-" + name + "-udp-0", work);
    threads.add(thread);
    return thread;
  }

  /** Returns this transport's own address in 16-byte form, ignoring the arguments. */
  @Override
  public AdvertisedAddress finalAdvertiseAddress(@Nullable String ip, int configuredPort) {
    return new AdvertisedAddress(
        IpAddress.mapped(HOST.getAddress()), port, "address in the mock network");
  }

  @Override
  public int boundPort() {
    return port;
  }

  @Override
  public synchronized void start(PacketListener packets, StreamListener streams) {
    if (reader.isShutdown() || packetListener != null) {
      throw new IllegalStateException("a transport can be started only once");
    }
    packetListener = packets;
    streamListener = streams;
  }

  private void receive(PacketListener listener, byte[] packet, InetSocketAddress from) {
    statistics.count(Metric.UDP_RECEIVED, packet.length);
    try {
      listener.onPacket(packet, 0, packet.length, from, System.nanoTime());
    } catch (Throwable e) {
      AsyncLog.write(() -> log.error("Packet from {} could not be handled", from, e));
    }
  }

  @Override
  public long writeTo(byte[] buffer, int offset, int length, Address to) throws IOException {
    requireRunning();
    var target = network.route(to);
    long sentNanos = System.nanoTime();
    var listener = target.packetListener;
    if (length > 0 && listener != null) {
      var bytes = Arrays.copyOfRange(buffer, offset, offset + length);
      try {
        target.reader.execute(() -> target.receive(listener, bytes, address()));
      } catch (RejectedExecutionException _) {
        AsyncLog.write(() -> log.debug("Packet to {} was lost: too many are waiting", to));
      }
    }
    return sentNanos;
  }

  @Override
  public StreamConnection dial(Address to, Duration timeout) throws IOException {
    requireRunning();
    if (!timeout.isPositive()) {
      throw new SocketTimeoutException("no time left to connect to " + to);
    }
    var target = network.route(to);
    var listener = target.streamListener;
    if (listener == null) {
      throw new ConnectException("connection refused by " + to);
    }
    var stream = new MockStream(address(), target.address());
    register(stream);
    target.register(stream.peer());
    listener.onStream(stream.peer());
    return stream;
  }

  private void register(MockStream stream) {
    streams.put(stream, true);
    if (reader.isShutdown()) {
      stream.close();
    }
  }

  private void requireRunning() throws SocketException {
    if (reader.isShutdown()) {
      throw new SocketException("the transport was shut down");
    }
  }

  private InetSocketAddress address() {
    return new InetSocketAddress(HOST, port);
  }

  /** Removes the transport from the network and discards any queued packets. */
  @Override
  public void shutdown() {
    reader.shutdown();
    reader.getQueue().clear();
    network.remove(this);
    streamListener = null;
    List.copyOf(streams.keySet()).forEach(MockStream::close);
    NetTransport.await(threads);
  }
}
