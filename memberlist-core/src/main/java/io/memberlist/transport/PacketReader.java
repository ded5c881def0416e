package io.memberlist.transport;

import io.memberlist.internal.guard.AsyncLog;
import io.memberlist.internal.net.IpAddress;
import io.memberlist.metrics.Metric;
import io.memberlist.metrics.Statistics;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Receives the packets of one socket. */
final class PacketReader {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.transport");
  private static final int BUFFER_BYTES = 65_536;
  private static final long MINUTE_NANOS = 60_000_000_000L;

  /** Every receive buffer holds more than this, so less traffic cannot have overflowed it. */
  private static final int SAFE_BYTES = 64 * 1024;

  /** With common network drivers, the kernel charges a packet at most this beyond its payload. */
  private static final int PACKET_OVERHEAD = 2048;

  private final DatagramSocket socket;
  private final Statistics statistics;
  private final DatagramPacket packet = new DatagramPacket(new byte[BUFFER_BYTES], BUFFER_BYTES);
  private final AtomicLong bytesSinceCheck = new AtomicLong();
  private volatile boolean blockedInReceive;
  private long dropped;
  private long suppressed;
  private long lastLoggedNanos = System.nanoTime() - MINUTE_NANOS;

  PacketReader(DatagramSocket socket, Statistics statistics) {
    this.socket = socket;
    this.statistics = statistics;
  }

  /** Waits for a packet and hands it over. */
  void receive(PacketListener listener) throws IOException {
    packet.setLength(BUFFER_BYTES);
    blockedInReceive = true;
    try {
      socket.receive(packet);
    } finally {
      blockedInReceive = false;
    }
    long receivedNanos = System.nanoTime();
    bytesSinceCheck.addAndGet(packet.getLength() + PACKET_OVERHEAD);
    var from = (InetSocketAddress) packet.getSocketAddress();
    if (packet.getLength() == 0) {
      skipEmpty(from, receivedNanos);
      return;
    }
    statistics.count(Metric.UDP_RECEIVED, packet.getLength());
    try {
      listener.onPacket(
          packet.getData(), packet.getOffset(), packet.getLength(), from, receivedNanos);
    } catch (Throwable e) {
      AsyncLog.write(() -> log.error("Packet from {} could not be handled", from, e));
    }
  }

  /**
   * Returns the number of packets that found the receive buffer full. The kernel's table lists
   * every socket of the host, so it is not read if the buffer is empty and too little has arrived
   * to have filled it.
   */
  synchronized long dropped() {
    boolean empty = blockedInReceive;
    if ((bytesSinceCheck.getAndSet(0) > SAFE_BYTES || !empty) && !socket.isClosed()) {
      dropped = UdpDrops.of(socket.getLocalAddress(), socket.getLocalPort());
    }
    return dropped;
  }

  /** Logs an empty packet at most once a minute. Health checks send them, so they are no error. */
  private void skipEmpty(InetSocketAddress from, long now) {
    statistics.count(Metric.PACKETS_DROPPED_DECODE, 1);
    if (now - lastLoggedNanos < MINUTE_NANOS) {
      suppressed++;
      return;
    }
    long suppressedBefore = suppressed;
    AsyncLog.write(() ->
        log.info(
            "Ignored an empty packet from {} (a health check?){}",
            IpAddress.text(from.getAddress(), from.getPort()),
            suppressedBefore == 0 ? "" : "; " + suppressedBefore + " before it were not logged"));
    suppressed = 0;
    lastLoggedNanos = now;
  }
}
