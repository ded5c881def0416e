package io.memberlist.simulator.node;

import io.memberlist.internal.node.Addresses;
import io.memberlist.internal.node.IdleConnections;
import io.memberlist.internal.node.StreamExchange;
import io.memberlist.internal.wire.KeepAlive;
import io.memberlist.simulator.network.SimStream;
import io.memberlist.simulator.network.StreamCaller;
import io.memberlist.simulator.network.StreamFailure;
import io.memberlist.transport.Address;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.net.ConnectException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Opens a node's outgoing streams on the virtual network, and queues those above the limit. */
final class SimStreamDialer {

  private static final int MAX_OPEN = 64;

  private final SimRuntime runtime;
  private final SimNode node;
  private final World world;
  private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();
  private final IdleConnections<SimStream> idle;
  private int open;

  SimStreamDialer(SimRuntime runtime, SimNode node, World world) {
    this.runtime = runtime;
    this.node = node;
    this.world = world;
    idle = new IdleConnections<>(runtime, SimStream::finish);
  }

  /** Opens a virtual stream, and completes with the result of the exchange on it. */
  <T> CompletableFuture<T> dial(Address to, long deadline, StreamExchange<T> exchange) {
    var call = new Call<>(to, exchange);
    Runnable dial = () -> call.connect(deadline);
    if (open >= MAX_OPEN) {
      waiting.add(dial);
    } else {
      open++;
      dial.run();
    }
    return call.result;
  }

  private void releaseSlot() {
    var next = waiting.poll();
    if (next == null) {
      open--;
    } else {
      next.run();
    }
  }

  private final class Call<T> implements StreamCaller {
    private final StreamExchange<T> exchange;
    private final CompletableFuture<T> result = new CompletableFuture<>();
    private final Address to;
    private @Nullable SimStream connection;

    /** What follows a failure while a handshake is under way, and otherwise null. */
    private @Nullable Runnable redial;

    private Call(Address to, StreamExchange<T> exchange) {
      this.to = to;
      this.exchange = exchange;
    }

    private void connect(long deadline) {
      var used = exchange.wantsKeepAlive() ? idle.take(to) : null;
      if (used == null) {
        world
            .network()
            .dial(node, Addresses.of(to.socketAddress()), runtime.toVirtualTime(deadline), this);
        return;
      }
      long timeout = deadline - runtime.nanoTime();
      redial =
          () -> {
            redial = null;
            idle.handshakeFailed(to, used);
            connect(runtime.nanoTime() + timeout);
          };
      used.reuse(
          runtime.toVirtualTime(runtime.nanoTime() + KeepAlive.handshakeNanos(timeout)), this);
    }

    @Override
    public void connected(SimStream stream) {
      redial = null;
      connection = stream;
      runtime.input(() -> sendRequest(stream));
    }

    private void sendRequest(SimStream stream) {
      if (stream.isReused() || (exchange.wantsKeepAlive() && idle.mayAsk(to))) {
        exchange.askForKeepAlive(stream.isReused());
      }
      exchange.onConnected(() -> close(stream));
      byte[] request;
      try {
        request = exchange.request();
      } catch (Throwable e) { // A delegate has thrown, or the state is too large to send.
        stream.finish();
        fail(e);
        return;
      }
      stream.deadline(runtime.toVirtualTime(exchange.deadline()));
      stream.write(request);
      if (!exchange.expectsResponse()) {
        stream.finish();
        read(InputStream.nullInputStream());
      }
    }

    private void close(SimStream stream) {
      stream.finish();
      fail(new SocketException("Socket closed"));
    }

    @Override
    public void answered(byte[] bytes) {
      runtime.input(() -> read(new ByteArrayInputStream(bytes)));
    }

    @Override
    public void brokenOff(byte[] bytes, StreamFailure why) {
      var failing =
          new InputStream() {
            @Override
            public int read() throws IOException {
              throw toException(why);
            }

            @Override
            public int read(byte[] buffer, int offset, int length) throws IOException {
              throw toException(why);
            }
          };
      runtime.input(() -> read(new SequenceInputStream(new ByteArrayInputStream(bytes), failing)));
    }

    private void read(InputStream response) {
      if (result.isDone()) {
        return;
      }
      T value;
      try {
        value = exchange.readResponse(response);
      } catch (Throwable e) {
        fail(e);
        return;
      }
      if (connection != null && exchange.isKeptAlive()) {
        idle.keep(to, connection);
      }
      releaseSlot();
      result.complete(value);
    }

    @Override
    public void failed(StreamFailure why) {
      runtime.input(redial != null ? redial : () -> fail(toException(why)));
    }

    private void fail(Throwable e) {
      if (!result.isDone()) {
        releaseSlot();
        result.completeExceptionally(e);
      }
    }
  }

  /** Returns the exception that a real socket would throw. */
  private static IOException toException(StreamFailure why) {
    return switch (why) {
      case REFUSED -> new ConnectException("Connection refused");
      case TIMED_OUT -> new SocketTimeoutException("timed out");
      case RESET -> new SocketException("Connection reset");
    };
  }
}
