package io.memberlist.internal.driver;

import io.memberlist.internal.node.IdleConnections;
import io.memberlist.internal.node.StreamExchange;
import io.memberlist.internal.wire.KeepAlive;
import io.memberlist.transport.Address;
import io.memberlist.transport.Transport;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Runs each outgoing stream on the calling worker, over a new or an idle connection. */
final class StreamDialer {

  /** The maximum of concurrent outgoing streams. Further ones wait for a permit. */
  private static final int MAX_STREAMS = 64;

  private final ThreadedRuntime runtime;
  private final Transport transport;
  private final Semaphore permits = new Semaphore(MAX_STREAMS);
  private final IdleConnections<TimedStream> idle;

  StreamDialer(ThreadedRuntime runtime, Transport transport) {
    this.runtime = runtime;
    this.transport = transport;
    idle = new IdleConnections<>(runtime, TimedStream::close);
  }

  <T> T run(Address to, long deadline, StreamExchange<T> exchange) throws IOException {
    try {
      if (!permits.tryAcquire(deadline - runtime.nanoTime(), TimeUnit.NANOSECONDS)) {
        throw new SocketTimeoutException("too many outgoing streams are open");
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new SocketTimeoutException("the node is shut down");
    }
    try {
      var remaining = Duration.ofNanos(deadline - runtime.nanoTime());
      if (!remaining.isPositive()) {
        throw new SocketTimeoutException("no time is left to connect");
      }
      return connectAndRun(to, remaining, exchange);
    } finally {
      permits.release();
    }
  }

  private <T> T connectAndRun(Address to, Duration timeout, StreamExchange<T> exchange)
      throws IOException {
    boolean keepAlive = exchange.wantsKeepAlive() && runtime.supportsKeepAlive();
    var reused = keepAlive ? reuse(to, timeout) : null;
    var stream = reused != null ? reused : runtime.toTimedStream(transport.dial(to, timeout));
    try {
      if (reused != null || (keepAlive && idle.mayAsk(to))) {
        exchange.askForKeepAlive(reused != null);
      }
      return runExchange(stream, exchange);
    } finally {
      if (keepAlive && exchange.isKeptAlive()) {
        idle.keep(to, stream);
      } else {
        stream.close();
      }
    }
  }

  /** Returns an idle connection on which the peer has just answered the handshake, if any. */
  private @Nullable TimedStream reuse(Address to, Duration connectTimeout) throws IOException {
    var stream = idle.take(to);
    long deadline = runtime.nanoTime() + KeepAlive.handshakeNanos(connectTimeout.toNanos());
    if (stream == null || (stream.writeHandshake(deadline) && stream.readHandshake(deadline))) {
      return stream;
    }
    idle.handshakeFailed(to, stream);
    if (runtime.isClosed()) {
      throw new SocketTimeoutException("the node is shut down");
    }
    return null;
  }

  private static <T> T runExchange(TimedStream stream, StreamExchange<T> exchange)
      throws IOException {
    try {
      exchange.onConnected(stream::close);
      var request = exchange.request();
      stream.setDeadline(exchange.deadline());
      stream.write(request);
      stream.setDeadline(exchange.deadline());
      return exchange.readResponse(stream.input());
    } catch (IOException e) {
      if (!stream.isTimeout(e)) {
        throw e;
      }
      var timeout = new SocketTimeoutException(e.getMessage());
      timeout.initCause(e);
      throw timeout;
    }
  }
}
