package io.memberlist.spring.internal.node;

import io.memberlist.Problem;
import io.memberlist.internal.net.IpAddress;
import io.memberlist.internal.net.MachineAddress;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports that another machine tries to reach a node that listens on loopback only. It accepts TCP
 * connections at the node's port on the machine's other addresses, and closes each without reading
 * or writing a byte. It holds no job back, or a port scan could stop them.
 */
final class Tripwire implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.lifecycle");

  static final Duration LOG_INTERVAL = Duration.ofMinutes(1);

  /** The problem ends this long after the last connection. An instance retries much sooner. */
  static final Duration MEMORY = Duration.ofMinutes(10);

  private static final long PAUSE_AFTER_FAILURE_NANOS = Duration.ofSeconds(1).toNanos();

  private record Refusal(Problem problem, Instant at) {}

  private final Selector selector;
  private final List<ServerSocketChannel> sockets = new ArrayList<>();
  private final Predicate<InetAddress> isLocal;
  private final InstantSource clock;
  private volatile @Nullable Refusal latest;
  private Instant nextLog = Instant.MIN;

  /** Listens on every address of this machine that another machine may have as a seed. */
  static Tripwire onThisMachine(int port, ThreadFactory threads) {
    var addresses =
        MachineAddress.all().stream()
            .map(address -> IpAddress.inetAddress(address.ip()))
            .filter(ip -> !ip.isLoopbackAddress())
            .map(ip -> new InetSocketAddress(ip, port))
            .toList();
    return new Tripwire(
        addresses, MachineAddress::isOfThisMachine, InstantSource.system(), threads);
  }

  Tripwire(
      List<InetSocketAddress> addresses,
      Predicate<InetAddress> isLocal,
      InstantSource clock,
      ThreadFactory threads) {
    this.isLocal = isLocal;
    this.clock = clock;
    try {
      selector = Selector.open();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    try {
      addresses.forEach(this::listen);
      threads.newThread(this::run).start();
    } catch (RuntimeException | Error e) {
      close();
      throw e;
    }
  }

  private void listen(InetSocketAddress address) {
    try {
      var socket = ServerSocketChannel.open();
      sockets.add(socket);
      socket.bind(address).configureBlocking(false).register(selector, SelectionKey.OP_ACCEPT);
    } catch (IOException | IllegalArgumentException e) {
      // Another program has the port there, or the address cannot be bound, like a link-local one.
      log.debug("Not watching {} for other machines: {}", address, e.toString());
    }
  }

  private void run() {
    while (selector.isOpen()) {
      try {
        var ready = new ArrayList<SelectionKey>();
        selector.select(ready::add);
        for (var key : ready) {
          refuse((ServerSocketChannel) key.channel());
        }
      } catch (ClosedSelectorException | ClosedChannelException _) {
        return;
      } catch (IOException e) {
        log.debug("Could not accept a connection: {}", e.toString());
        LockSupport.parkNanos(PAUSE_AFTER_FAILURE_NANOS); // as when file descriptors are short
      }
    }
  }

  private void refuse(ServerSocketChannel socket) throws IOException {
    try (var connection = socket.accept()) {
      var caller = connection == null ? null : connection.socket().getInetAddress();
      if (caller != null && !isLocal.test(caller)) {
        report(caller);
      }
    }
  }

  private void report(InetAddress caller) {
    var now = clock.instant();
    var text =
        "Refused a connection from "
            + IpAddress.text(caller)
            + ", because without encryption this instance accepts members from its own machine"
            + " only. If that is another instance, the two stay apart and each runs all jobs. Give"
            + " all instances the same memberlist.secret-key ('openssl rand -base64 32'), or set"
            + " memberlist.trusted-network=true on all if only members can reach the gossip port."
            + " A cluster that is already running without encryption needs the second.";
    var since = problems().stream().map(Problem::since).findAny().orElse(now);
    latest = new Refusal(new Problem(Problem.Code.NOT_JOINED, text, since), now);
    if (!now.isBefore(nextLog)) {
      nextLog = now.plus(LOG_INTERVAL);
      log.error("{}", text);
    }
  }

  List<Problem> problems() {
    var refusal = latest;
    return refusal != null && clock.instant().isBefore(refusal.at().plus(MEMORY))
        ? List.of(refusal.problem())
        : List.of();
  }

  /** Closes the selector first, because a socket keeps its port while it is registered. */
  @Override
  public void close() {
    close(selector);
    sockets.forEach(Tripwire::close);
  }

  private static void close(Closeable resource) {
    try {
      resource.close();
    } catch (IOException e) {
      log.debug("Could not close {}: {}", resource, e.toString());
    }
  }
}
